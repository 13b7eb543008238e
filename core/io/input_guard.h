// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>
#include <set>
#include <string>

namespace lockstep::io {

// Keeps input files from being replaced. While a guard exists, every write on
// its thread (see atomic_write.h) refuses the guard's files under any name,
// including symbolic and hard links. Destroy it on the thread that created it.
class InputGuard {
public:
    InputGuard();
    ~InputGuard();
    InputGuard(const InputGuard&) = delete;
    InputGuard& operator=(const InputGuard&) = delete;

    // "-" is the file that standard input is redirected from, if there is one.
    void add(const std::string& path);
    void clear() { paths_.clear(); }
    // Runs `work`, and adds each file as soon as it is read.
    void record(const std::function<void()>& work);

private:
    friend void noteInput(const std::string& path);
    friend bool isGuardedInput(const std::string& path);

    std::set<std::string> paths_;
    bool isRecording_ = false;
    InputGuard* next_;  // in this thread's list of guards
};

// Tells the guards that are recording about an input. readFile() does this, and
// so must any code that reads a user's file in another way.
void noteInput(const std::string& path);

bool isGuardedInput(const std::string& path);

}  // namespace lockstep::io
