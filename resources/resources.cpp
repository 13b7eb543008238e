// SPDX-License-Identifier: GPL-3.0-or-later
#include "resources.h"

#include <QtGlobal>

// The macro declares a function outside of any namespace, so it stands there.
static void initLockstepResources() {
    Q_INIT_RESOURCE(lockstep);
    Q_INIT_RESOURCE(manual);
}

// LeakSanitizer looks for the next two functions by name.
// NOLINTBEGIN(bugprone-reserved-identifier, readability-identifier-naming)

// Fontconfig leaks a few hundred bytes. Every Qt program links this file, so
// the suppression also reaches programs that tests start with their own
// environment.
extern "C" Q_DECL_EXPORT const char* __lsan_default_suppressions() {
    return "leak:libfontconfig.so\n";
}

// Tests compare what programs write to standard error.
extern "C" Q_DECL_EXPORT const char* __lsan_default_options() {
    return "print_suppressions=0";
}

// NOLINTEND(bugprone-reserved-identifier, readability-identifier-naming)

namespace lockstep {

void initResources() { initLockstepResources(); }

}  // namespace lockstep
