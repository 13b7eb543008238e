// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/shelf.h"

#include "window/folder_lock.h"

namespace lockstep::window {

LessonShelf::LessonShelf(const QString& progressFolder)
    : session::LessonShelf(progressFolder.toStdWString(), [](const std::filesystem::path& folder) {
          return std::make_shared<FolderLock>(QString::fromStdWString(folder.wstring()));
      }) {}

}  // namespace lockstep::window
