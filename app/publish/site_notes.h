// SPDX-License-Identifier: GPL-3.0-or-later
// Removes the speaker notes from a file before it is published.
#pragma once

#include "lesson/files.h"

namespace lockstep::publish {

// Removes the HTML comments around the lesson's blocks, which students could read in the source.
lesson::LessonFile withoutComments(lesson::LessonFile file);

// Empties every notes block. The blocks themselves stay, because they separate a page's paragraphs
// and count toward the positions under which answers are saved.
//
// The player recognizes a built-in lesson by its text, so app/web/build.js must empty the blocks in
// exactly the same way.
lesson::LessonFile withoutNotes(lesson::LessonFile file);

}  // namespace lockstep::publish
