// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <utility>

namespace lockstep::session {

// A member of an observer that may be destroyed before the object that it observes.
struct Lifetime {
    std::shared_ptr<void> token = std::make_shared<char>();
};

// A list of observers that only `Owner` can notify.
template <class Owner, class... Args>
class Notifier {
public:
    // The observer must live as long as the owner is in use.
    void subscribe(std::function<void(Args...)> call) {
        observers_.push_back({std::move(call), {}});
    }
    // The subscription ends when `lifetime` is destroyed.
    void subscribe(const Lifetime& lifetime, std::function<void(Args...)> call) {
        observers_.push_back({std::move(call), lifetime.token});
    }

private:
    friend Owner;

    struct Observer {
        std::function<void(Args...)> call;
        std::optional<std::weak_ptr<void>> token;
    };

    void notify(Args... args) const {
        for (const Observer& observer : observers_)
            if (!observer.token || !observer.token->expired()) observer.call(args...);
    }

    std::list<Observer> observers_;  // an observer may subscribe another while it is notified
};

}  // namespace lockstep::session
