// SPDX-License-Identifier: GPL-3.0-or-later
// Tables that pass each request to its handler as a struct.
#pragma once

#include <functional>
#include <type_traits>

#include "web/codec/message.h"

namespace lockstep::web {

// `Extra` are the arguments that a handler gets before the request.
template <bool forCommands, class... Extra>
class Handlers {
public:
    using Handler = std::function<RawJson(Extra..., const Json&)>;

    // `function` takes the request, unless that has no fields. It replaces any earlier handler.
    template <class Request, class Function>
    void on(Function function) {
        handlerOf<Request>() = [function = std::move(function)](Extra... extra, const Json& json) {
            using Result = typename Request::Result;
            if constexpr (std::is_void_v<Result>) {
                invoke<Request>(function, json, extra...);
                return RawJson();
            } else {
                return encode<Result>(invoke<Request>(function, json, extra...));
            }
        };
    }

    // For wrapping a handler, or forwarding a request to another table.
    template <class Request>
    Handler& handlerOf() {
        static_assert(std::is_base_of_v<Command, Request> == forCommands);
        return entry(requestName<Request>());
    }

    bool contains(const std::string& name) const { return handlers_.contains(name); }
    const Handler& at(const std::string& name) const { return handlers_.at(name); }

private:
    template <class Request, class Function>
    static auto invoke(const Function& function, [[maybe_unused]] const Json& json,
                       Extra... extra) {
        if constexpr (std::is_empty_v<Request>)
            return function(extra...);
        else
            return function(extra..., decode<Request>(json));
    }

    Handler& entry(const char* name) { return handlers_[name]; }

    std::map<std::string, Handler> handlers_;
};

using Commands = Handlers<true>;
using Queries = Handlers<false>;

}  // namespace lockstep::web
