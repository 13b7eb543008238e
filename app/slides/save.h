// SPDX-License-Identifier: GPL-3.0-or-later
// Scenes as a file, or as many: what the command line and the window both call.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "exporting/series.h"
#include "slides/artist.h"
#include "slides/uses.h"

namespace lockstep::slides {

// What is asked for.
struct Order {
    exporting::ExportOptions file;      // its path, format and look
    std::optional<Use> use;             // of a film and of slides: a slide
    std::optional<drawing::Size> size;  // instead of the use's; of a film in pixels
    std::optional<double> scale;        // usually as sharp as the use needs
    bool caption = true;
    bool tables = true;
    bool crop = false;
    std::string title;            // of a file with many moments
    std::size_t strip = 0;        // so many of them beside each other on one page
    std::optional<double> speed;  // of what moves: simulated seconds in a second
    double hold = 2;              // seconds that it stays at a stop
    QString modules = {};         // as exporting::SeriesOptions has it
};

// How the pictures are laid out for that, and how much larger the file has them.
struct Look {
    Layout layout;
    double larger = 1;
    double scale = 1;
};
Look lookFor(const Order& order, bool hasPoints);

// "frame-%03d.svg": a file for each of them.
bool isNumbered(const QString& path);
// The name of the file with this number, from 1.
QString numberedName(const QString& name, std::size_t number);

// Asked again and again, with the share that is done; false ends the work, and what stood at the
// path before stays.
using Progress = std::function<bool(double done)>;

exporting::Result save(const Order& order, const std::vector<Scene>& scenes,
                       const figures::FigureCatalog& figures, const Progress& progress = {});

// A picture that was laid out for the order.
exporting::Result saveFigure(const Order& order, const drawing::Figure& figure);

// What save() draws last, to look at beforehand.
std::optional<drawing::Figure> preview(const Order& order, const std::vector<Scene>& scenes,
                                       const figures::FigureCatalog& figures);

}  // namespace lockstep::slides
