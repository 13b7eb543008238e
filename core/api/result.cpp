// SPDX-License-Identifier: GPL-3.0-or-later
#include <cstdio>
#include <cstdlib>
#include <ostream>

#include "lockstep/result.h"

namespace lockstep::api {

std::string Diagnostic::toString() const {
    std::string where = file.empty() ? "" : file + ':';
    if (line > 0)
        where += std::to_string(line) + ':' + std::to_string(column) + ':';
    return where.empty() ? message : where + ' ' + message;
}

const Diagnostic& Status::error() const {
    static const Diagnostic none;
    return error_ ? *error_ : none;
}

void Status::abortWithError() const {
    std::fprintf(stderr, "%s\n", BadResultAccess(error()).what());
    std::abort();
}

std::ostream& operator<<(std::ostream& stream, const Diagnostic& diagnostic) {
    return stream << diagnostic.toString();
}

std::ostream& operator<<(std::ostream& stream, const Status& status) {
    return status ? stream << "ok" : stream << status.error();
}

}  // namespace lockstep::api
