// SPDX-License-Identifier: GPL-3.0-or-later
// Checks what the user has entered in a form.
#pragma once

#include "figures/form.h"

namespace lockstep::session {

// The form's edit for the values in its fields, or an error that names the invalid field.
figures::Edit editFromForm(const figures::Form& form, std::size_t changed);

}  // namespace lockstep::session
