// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/input_guard.h"

#include <filesystem>
#include <system_error>
#include <utility>

namespace lockstep::io {
namespace {

thread_local InputGuard* firstGuard = nullptr;

}  // namespace

InputGuard::InputGuard() : next_(std::exchange(firstGuard, this)) {}

InputGuard::~InputGuard() {
    InputGuard** link = &firstGuard;
    while (*link != this)
        link = &(*link)->next_;
    *link = next_;
}

void InputGuard::add(const std::string& path) {
    paths_.insert(path == "-" ? "/dev/stdin" : path);
}

void InputGuard::record(const std::function<void()>& work) {
    const bool wasRecording = std::exchange(isRecording_, true);
    work();
    isRecording_ = wasRecording;
}

void noteInput(const std::string& path) {
    for (InputGuard* guard = firstGuard; guard; guard = guard->next_) {
        if (guard->isRecording_) guard->add(path);
    }
}

bool isGuardedInput(const std::string& path) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored)) return false;
    for (const InputGuard* guard = firstGuard; guard; guard = guard->next_) {
        for (const std::string& input : guard->paths_) {
            if (std::filesystem::equivalent(input, path, ignored)) return true;
        }
    }
    return false;
}

}  // namespace lockstep::io
