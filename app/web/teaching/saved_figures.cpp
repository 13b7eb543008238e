// SPDX-License-Identifier: GPL-3.0-or-later
// Stores "Your figures". The page mirrors their folder in local storage (teach/figures/saved.ts).
#include <filesystem>
#include <nlohmann/json.hpp>

#include "web/messages/figures.h"
#include "web/teaching/teaching.h"

namespace lockstep::web {

namespace {

constexpr const char* savedFigureFolder = "/figures";

std::optional<std::string> repairSavedFigure(std::string_view contents) {
    const Json figure = Json::parse(contents, nullptr, false);
    const auto hasText = [&](const char* field) {
        return figure.contains(field) && figure[field].is_string();
    };
    const bool isIntact = figure.is_object() && hasText("id") && hasText("name") &&
                          hasText("text") && figure.contains("time") && figure["time"].is_number();
    if (isIntact) return std::nullopt;
    return "";
}

constexpr io::DocumentFormat savedFigureFormat{"figure", "figure", 1, repairSavedFigure};

// An id can come from a link, so it must not lead out of the folder.
std::filesystem::path savedFigureFile(const std::string& id) {
    return savedFigureFolder / std::filesystem::path(id).filename();
}

}  // namespace

void addSavedFigures(Extension engine) {
    io::SavedFiles& files = engine.context.shelf.files();
    engine.queries.on<request::SavedFigureIds>([&files] {
        std::vector<std::string> ids;
        for (const std::filesystem::path& file : files.list(savedFigureFolder))
            ids.push_back(file.filename().string());
        return ids;
    });
    engine.queries.on<request::ReadSavedFigure>([&files](const auto& request) {
        return files.read(savedFigureFile(request.id), savedFigureFormat);
    });
    engine.queries.on<request::WriteSavedFigure>([&files](const auto& request) {
        files.write(savedFigureFile(request.id), savedFigureFormat, request.text);
        return !files.failure(savedFigureFile(request.id));
    });
}

}  // namespace lockstep::web
