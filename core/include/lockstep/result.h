// SPDX-License-Identifier: GPL-3.0-or-later
/// \file
/// How the library reports errors.
///
/// A call that can fail returns a Status or a Result. The library never prints,
/// exits or throws on bad input, so it also works with `-fno-exceptions`. It
/// does not recover from running out of memory. Reading the value of a failed
/// Result is a bug in the caller; see BadResultAccess.
///
/// The types here are plain values: they own their contents, and any number of
/// threads can read one.
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <utility>

#include "lockstep/types.h"

namespace lockstep::api {

/// Says what went wrong, where, and usually how to fix it.
struct Diagnostic {
    /// The kind of error. Test this in code, because messages may be reworded.
    enum class Code {
        invalidInput,     ///< A script, name or option is wrong. Nothing ran.
        refused,          ///< The current state or a limit does not allow it.
        conditionNotMet,  ///< An `expect` or a `run until` failed.
        fileError,        ///< A file could not be read or written.
        internalError,    ///< A bug in Lockstep; please report it.
    };

    Code code = Code::invalidInput;  ///< The kind of error.
    std::string message = {};        ///< One line of English.
    std::string file = {};           ///< Empty unless the error is in a file.
    int line = 0;    ///< From 1, or 0 unless the error is in a script.
    int column = 0;  ///< In characters, from 1.

    /// Returns `FILE:LINE:COLUMN: MESSAGE`, without the parts that are absent.
    std::string toString() const;
};

/// Thrown when a program reads the value of a failed Result. A program without
/// exceptions prints the same text to standard error and aborts.
class BadResultAccess : public std::bad_optional_access {
public:
    /// Keeps the text of the result's diagnostic.
    explicit BadResultAccess(const Diagnostic& diagnostic)
        : text_("lockstep: read the value of a failed Result: " +
                diagnostic.toString()) {}
    /// Returns one line that includes Diagnostic::toString().
    const char* what() const noexcept override { return text_.c_str(); }

private:
    std::string text_;
};

/// Success, or a diagnostic.
class [[nodiscard]] Status {
public:
    /// Creates a success.
    Status() = default;
    /// Creates a failure.
    Status(Diagnostic diagnostic) : error_(std::move(diagnostic)) {}

    /// Returns true on success.
    bool ok() const { return !error_; }
    /// The same as ok().
    explicit operator bool() const { return ok(); }
    /// Returns the diagnostic. After a success, its message is empty.
    const Diagnostic& error() const;

protected:
    /// \cond
    [[noreturn]] void abortWithError() const;
    /// \endcond

private:
    std::optional<Diagnostic> error_;
};

/// A value, or a diagnostic. As with `std::optional`, test it before you use
/// `*` or `->`.
template <class T>
class [[nodiscard]] Result : public Status {
public:
    /// Creates a success.
    Result(T value) : value_(std::move(value)) {}
    /// Creates a failure.
    Result(Diagnostic diagnostic) : Status(std::move(diagnostic)) {}

    /// \name The value
    /**@{*/

    /// These require ok(), and otherwise throw BadResultAccess.
    /// A temporary result moves its value out.
    T& operator*() & { return valueOf(*this); }
    const T& operator*() const& { return valueOf(*this); }
    T operator*() && { return std::move(valueOf(*this)); }
    T* operator->() { return &valueOf(*this); }
    const T* operator->() const { return &valueOf(*this); }
    /**@}*/

private:
    template <class Self>
    static auto& valueOf(Self& self) {
        if (self.value_) return *self.value_;
#ifdef __cpp_exceptions
        throw BadResultAccess(self.error());
#else
        self.abortWithError();
#endif
    }

    std::optional<T> value_;
};

/// Writes Diagnostic::toString().
std::ostream& operator<<(std::ostream& stream, const Diagnostic& diagnostic);
/// Writes `ok` or the diagnostic.
std::ostream& operator<<(std::ostream& stream, const Status& status);

}  // namespace lockstep::api
