// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

#include "observe/world.h"

// What other programs read and write: traces, metrics and logs.
namespace lockstep::observe {

// All traces, as OTLP has them: Jaeger and others open the file.
std::string tracesOf(const World& world);
// The metrics, as Prometheus reads them.
std::string metricsOf(const World& world);
// A line of JSON for each line that a service logged, by its own clock.
std::string logsOf(const World& world);

}  // namespace lockstep::observe
