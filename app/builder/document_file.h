// SPDX-License-Identifier: GPL-3.0-or-later
// Saved figures: YAML front matter, followed by the script of the run.
#pragma once

#include "builder/document.h"
#include "catalog/catalog.h"

namespace lockstep::builder {

inline constexpr const char* figureExtension = ".lockstep-figure";

std::optional<Document> readDocument(const std::string& text, const Catalog& catalog,
                                     std::vector<Fault>& errors);
std::string writeDocument(const Document& document);

// A copy of the run with all its branches, and one frame at its current position.
std::optional<Document> documentOf(const Timeline& run, const Catalog& catalog);

}  // namespace lockstep::builder
