// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "catalog/importer.h"

// Turns trace files into scripts. README.md describes the formats and limits.
namespace lockstep::observe {

extern const Importer otlpImporter;
extern const Importer jaegerImporter;
extern const Importer zipkinImporter;

}  // namespace lockstep::observe
