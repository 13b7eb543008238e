// SPDX-License-Identifier: GPL-3.0-or-later
// The start page's stage, which opens on the first scenario of the first main topic.
#pragma once

#include "web/engine/stage.h"

namespace lockstep::web {

class StartScreen final : public Screen {
public:
    explicit StartScreen(Context& context);

    // Returns false if the catalog lacks that topic.
    bool start();
    msg::ViewUpdate view() override;
    std::vector<Stage*> stages() override { return {&stage_}; }

private:
    Stage stage_;
};

}  // namespace lockstep::web
