// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>

#include "kernel/offers.h"
#include "kernel/random.h"
#include "support/lab.h"

namespace lockstep::testing {

// A user who opens a sandbox scenario, may resize the cluster, and then picks actions, settings
// and flaws at random.
class SandboxWalk {
public:
    SandboxWalk(const std::string& topic, std::uint64_t seed);

    void advance();
    Timeline& timeline() const { return lab_->timeline(); }
    // Reproduces the current state.
    const std::string& script() const { return script_; }

private:
    void resizeCluster();
    void play(const std::string& line);
    std::string randomOffer(const std::vector<Offer>& offers);
    std::string randomArgument(Argument kind);
    std::string randomMessageAction();
    std::string randomPartition();
    std::string randomSetting();
    ServerId randomServer();

    Random random_;
    std::string script_;
    std::optional<Lab> lab_;
};

}  // namespace lockstep::testing
