// SPDX-License-Identifier: GPL-3.0-or-later
// The features that only the teaching module has.
#pragma once

#include "web/engine/extension.h"

namespace lockstep::web {

void addPresenting(Extension engine);
void addExports(Extension engine);
void addFigures(Extension engine);
void addSavedFigures(Extension engine);
void addCompare(Extension engine);
void addOwnFiles(Extension engine);
// The list of everything that can be presented.
void addMaterials(Extension engine);

}  // namespace lockstep::web
