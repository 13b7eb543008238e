// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "detector/world.h"

// The score of the detectors, by somebody who sees everything: none of them
// can know it.
namespace lockstep::detector {

// A detector begins to suspect a server, or trusts it again.
void noteSuspicion(World& world, Detector by, ServerId server);
void noteTrust(World& world, Detector by, ServerId server);

void noteCrash(World& world, ServerId server);
void noteRestart(World& world, ServerId server);

// How long it took on average from a crash to the suspicion; nothing before
// the first that was found.
std::optional<Duration> detectionTime(const World& world, Detector by);

}  // namespace lockstep::detector
