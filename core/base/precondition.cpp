// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/precondition.h"

#include <cstdio>
#include <cstdlib>

namespace lockstep {

#ifdef LOCKSTEP_SANITIZED
bool checksPreconditions = true;
#else
bool checksPreconditions = std::getenv(preconditionVariable) != nullptr;
#endif

void failPrecondition(const char* condition, const char* file, int line) {
    static_cast<void>(std::fprintf(stderr, "%s:%d: precondition failed: %s\n",
                                   file, line, condition));
    std::abort();
}

}  // namespace lockstep
