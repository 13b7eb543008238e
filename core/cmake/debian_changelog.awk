# SPDX-License-Identifier: GPL-3.0-or-later
# Turns resources/manual/changelog.md into a Debian changelog. Set the variables
# `package` and `maintainer`. A release has the heading "## 0.8.0 (2027-01-04)",
# and a list of changes.

function endChange(    words, count, line, i) {
    if (change == "") return
    gsub(/\]\([^)]*\)/, "]", change)
    gsub(/\*\*|[][]/, "", change)
    count = split(change, words, " ")
    line = "  *"
    for (i = 1; i <= count; i++) {
        if (length(line " " words[i]) > 79) {
            print line
            line = "   "
        }
        line = line " " words[i]
    }
    print line
    change = ""
}

function endRelease() {
    endChange()
    if (date != "") printf "\n -- %s  %s\n", maintainer, date
}

/^## / {
    endRelease()
    if (date != "") print ""
    gsub(/[()]/, "", $3)
    ("date --utc --rfc-email --date=" $3) | getline date
    printf "%s (%s) stable; urgency=medium\n\n", package, $2
}
/^- / {
    endChange()
    change = substr($0, 3)
}
/^  / { change = change $0 }
END { endRelease() }
