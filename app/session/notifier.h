// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>
#include <utility>
#include <vector>

namespace lockstep::session {

// A list of observers that only `Owner` can notify. There is no unsubscribing, so an observer must
// live as long as the owner is in use.
template <class Owner, class... Args>
class Notifier {
public:
    void subscribe(std::function<void(Args...)> observer) {
        observers_.push_back(std::move(observer));
    }

private:
    friend Owner;

    void notify(Args... args) const {
        for (const auto& observer : observers_)
            observer(args...);
    }

    std::vector<std::function<void(Args...)>> observers_;
};

}  // namespace lockstep::session
