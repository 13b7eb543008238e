// SPDX-License-Identifier: GPL-3.0-or-later
// Writes slides to one file or to many. The command line and the window both call this.
#pragma once

#include <QString>
#include <functional>
#include <optional>

#include "exporting/exporting.h"
#include "slides/renderer.h"
#include "slides/uses.h"

namespace lockstep::publish {

struct Order {
    exporting::ExportOptions file;      // its path, format and theme
    std::optional<slides::Use> use;     // defaults to a slide, if the file holds several
    std::optional<drawing::Size> size;  // overrides the use's; in pixels for a video
    std::optional<double> scale;        // defaults to the resolution that the use needs
    bool text = true;                   // false: only the diagram
    bool notes = true;                  // the speaker's
    bool tables = true;
    bool crop = false;
    std::string title;            // of the file and its title slide
    std::size_t strip = 0;        // this many moments side by side on one page
    std::optional<double> speed;  // simulated seconds per second of video
    double hold = 2;              // seconds that a video stays at a stop
    QString modules = {};         // see exporting::SeriesOptions
    std::string subtitle = {};    // on the title slide; defaults to the topic's name
    bool notesPages = false;      // in a PDF, prints the speaker notes below each slide
};

// How the slides are laid out, and how much the file enlarges them.
struct Look {
    slides::Layout layout;
    double larger = 1;
    double scale = 1;
};
Look lookFor(const Order& order, std::size_t slideCount = 1);

slides::ImageDecoder imageDecoder();

// "frame-%03d.svg" asks for one file per slide, numbered from 1.
bool isNumbered(const QString& path);
QString numberedName(const QString& name, std::size_t number);

// Called with the fraction that is done. False cancels the export and leaves existing files alone.
using Progress = std::function<bool(double done)>;

exporting::Result save(const Order& order, const std::vector<slides::Slide>& slides,
                       const figures::FigureCatalog& figures, const Progress& progress = {});

// Saves a figure that was laid out for lookFor(order).
exporting::Result saveFigure(const Order& order, const drawing::Figure& figure);

// The first slide, or the strip, as save() would draw it. Requires a slide.
drawing::Figure preview(const Order& order, const std::vector<slides::Slide>& slides,
                        const figures::FigureCatalog& figures);

}  // namespace lockstep::publish
