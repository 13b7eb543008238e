# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2154
# What app/run and tests/run share: packages, configuring, building. Sourced by
# bash with `root` set to the checkout. Nothing here writes to standard output.

say() { printf 'lockstep: %s\n' "$*" >&2; }

fail() {
    say "$*"
    exit 2
}

# The packages of the named groups, one a line.
packages_of() {
    local group
    for group in "$@"; do
        awk -v group="$group" '$1 == group { print $2 }' "$root/app/packages.txt"
    done
}

# Prints the given packages that are not installed, without using the network. A
# name also counts if an installed package provides it: on Debian 13, for example,
# libqt6opengl6-dev is part of qt6-base-dev.
missing_packages() {
    dpkg-query -W -f='${db:Status-Status} ${Package}, ${Provides}\n' |
        awk -v wanted="$*" '
            $1 == "installed" {
                gsub(/\([^)]*\)|,/, " ")
                for (i = 2; i <= NF; i++) present[$i] = 1
            }
            END {
                count = split(wanted, names)
                for (i = 1; i <= count; i++) if (!(names[i] in present)) print names[i]
            }'
}

# apt_get LOG ARGUMENT...: runs apt-get as root, and waits while another process
# holds one of its locks. DPkg::Lock::Timeout would not cover the locks on the
# package lists and the download cache.
apt_get() {
    local log=$1 become=() waiting=0 deadline=$((SECONDS + ${LOCKSTEP_LOCK_SECONDS:-1800}))
    shift
    [[ $(id -u) -eq 0 ]] || become=(sudo)
    until "${become[@]}" env DEBIAN_FRONTEND=noninteractive LC_ALL=C \
        apt-get -o Acquire::Retries=3 -o Dpkg::Use-Pty=0 "$@" </dev/null >"$log" 2>&1; do
        grep -qE 'Could not get lock|locked by another process' "$log" || return 1
        if [[ $SECONDS -ge $deadline ]]; then
            rm -f "$log"
            fail "another process still holds the package lock; let it finish, then try again"
        fi
        [[ $waiting -eq 1 ]] || say "waiting for another process to release the package lock"
        waiting=1
        sleep 2
    done
}

# Whether the active conda environment provides the libraries (app/environment.yml).
uses_conda() { [[ -n ${CONDA_PREFIX:-} && -d $CONDA_PREFIX/lib/cmake/Qt6Charts ]]; }
# Otherwise, CMake would mix them with the libraries in /usr.
if uses_conda; then export CMAKE_PREFIX_PATH=$CONDA_PREFIX; fi

# Installs what is missing of the named groups, where apt-get is there to do so.
# Elsewhere the tools are looked for, and CMake finds out about the libraries.
install_packages() {
    local packages missing
    mapfile -t packages < <(packages_of "$@")
    if uses_conda || ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
        check_tools
        return
    fi
    mapfile -t missing < <(missing_packages "${packages[@]}")
    [[ ${#missing[@]} -eq 0 ]] && return

    if [[ $(id -u) -ne 0 ]]; then
        command -v sudo >/dev/null ||
            fail "missing: ${missing[*]}; install them as root with apt-get install, then try again"
    fi
    say "installing ${missing[*]}"
    local log
    log=$(mktemp)
    if ! apt_get "$log" update || ! apt_get "$log" install -y --no-install-recommends "${missing[@]}"; then
        tail -n 15 "$log" >&2
        rm -f "$log"
        fail "could not install ${missing[*]}"
    fi
    rm -f "$log"
}

check_tools() {
    local tool missing=()
    for tool in cmake ninja; do
        command -v "$tool" >/dev/null || missing+=("$tool")
    done
    command -v c++ >/dev/null || command -v g++ >/dev/null || missing+=("GCC 16")
    [[ ${#missing[@]} -eq 0 ]] && return
    fail "missing: ${missing[*]}; install them (CMake 4.4, Qt 6.4 or newer, and the libraries" \
        "in app/packages.txt) or use app/environment.yml with conda, then try again"
}

# The libraries that a failed configuration did not find, in one line.
missing_libraries() {
    sed -nE -e 's/.*package configuration file provided by "([^"]+)".*/\1/p' \
        -e 's/.*Could NOT find ([A-Za-z0-9_-]+).*/\1/p' \
        -e 's/.*Failed to find required Qt component "([^"]+)".*/Qt6\1/p' \
        -e 's/.*Could not find [A-Z_0-9]+ using the following (names|files): (.*)/\2/p' \
        -e "s/.*No package '([^']+)' found.*/\\1/p" "$1" |
        { grep -vxE 'XKB|WrapVulkanHeaders|Vulkan' || true; } | sort -u | tr '\n' ' '
}

# configure PRESET [-DNAME=VALUE…]: writes build/PRESET, unless it is there
# already and made from these presets; ninja sees to the rest.
configure() {
    local preset=$1 folder="$root/build/$1" log="$root/build/$1.configure.log" setting
    shift
    if [[ -f $folder/build.ninja && $folder/CMakeCache.txt -nt $root/CMakePresets.json ]]; then
        local same=1
        for setting in "$@"; do
            local name=${setting#-D}
            grep -q "^${name%%=*}:[A-Z]*=${name#*=}\$" "$folder/CMakeCache.txt" || same=0
        done
        [[ $same -eq 1 ]] && return
    fi
    say "configuring build/$preset"
    mkdir -p "$root/build"
    if ! (cd "$root" && cmake --preset "$preset" "$@") >"$log" 2>&1 </dev/null; then
        local libraries
        libraries=$(missing_libraries "$log")
        grep -qE 'needs GCC 16|CMake 4.4 or higher|cmakeMinimumRequired' "$log" &&
            fail "Lockstep needs GCC 16 or Clang 22, and CMake 4.4; install them or use" \
                "app/environment.yml with conda, delete build/$preset, then try again"
        [[ -n $libraries ]] && fail "missing: ${libraries% }; install what is missing, then try again (see $log)"
        tail -n 20 "$log" >&2
        fail "could not configure build/$preset"
    fi
    touch "$folder/CMakeCache.txt"
}

# Reads what ninja says. Not with awk: Debian's waits until its buffer is full.
show_progress() {
    local count rest told=0
    while read -r count rest; do
        [[ $count == \[*/*\] && $rest != Re-* ]] || continue
        if [[ -n ${LOCKSTEP_PROGRESS_LINES:-} ]]; then
            echo "$count"
        elif [[ -t 1 ]]; then
            printf '\rlockstep: building build/%s %s  ' "$1" "$count"
        elif [[ $told -eq 0 ]]; then
            say "building build/$1"
        fi
        told=1
    done
    if [[ -t 1 && $told -eq 1 ]]; then echo; fi
}

# build PRESET [TARGET…]: says nothing when there is nothing to do, and one line
# (on a terminal, a line that counts) when there is. Errors are shown whole.
build() {
    local folder="$root/build/$1" log="$root/build/$1.build.log" preset=$1
    shift
    # Huge pages spare the compiler most of its page faults.
    if ! GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1} ninja -C "$folder" "$@" </dev/null 2>&1 |
        tee "$log" | show_progress "$preset" >&2; then
        sed -n '/^FAILED:/,$p; /error:/p; /^CMake Error/,/^$/p' "$log" | awk '!seen[$0]++' | head -n 80 >&2
        grep -qE '^FAILED:|error:' "$log" || tail -n 20 "$log" >&2
        fail "the build failed; see $log for the full output"
    fi
}

# One start at a time builds in a folder; another waits for it.
take_turns() {
    mkdir -p "$root/build"
    command -v flock >/dev/null || return 0
    exec 9>"$root/build/.lock"
    flock -n 9 && return
    say "waiting for another build to finish"
    flock 9
}

give_turn() { exec 9>&-; }
