# SPDX-License-Identifier: GPL-3.0-or-later
# Copies the page SOURCE to COPY for the installed library guide. Links to
# scripts.md point into the same folder, and links to other pages become text.

file(READ "${SOURCE}" text)
string(REGEX REPLACE "\\]\\([^):]*scripts\\.md" "](INSTALLED:scripts.md" text "${text}")
string(REGEX REPLACE "\\[([^][]+)\\]\\([^):]*\\.md(#[^)]*)?\\)" "*\\1*" text "${text}")
string(REPLACE "](INSTALLED:" "](" text "${text}")
file(WRITE "${COPY}" "${text}")
