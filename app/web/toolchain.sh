# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2154
# Sets up the tools for the browser version and builds it. Sourced after app/setup.sh.

tools=${LOCKSTEP_WEB_TOOLS:-$root/build/web-tools}
web="$root/app/web"

# quietly WHAT COMMAND...: shows the command's output only if it fails.
quietly() {
    local what=$1 log="$root/build/web-tools.log"
    shift
    "$@" </dev/null >"$log" 2>&1 && return
    tail -n 25 "$log" >&2
    fail "could not $what; see $log for the full output"
}

# conda_install NAME=VERSION: installs it under $tools/NAME, unless it is there.
conda_install() {
    local prefix="$tools/${1%%=*}"
    [[ -f $prefix/.installed ]] && return
    say "installing ${1%%=*} into $prefix"
    quietly "install ${1%%=*}" micromamba create -y -p "$prefix" --override-channels -c conda-forge "$1"
    touch "$prefix/.installed"
}

has_emscripten() {
    command -v emcc >/dev/null && [[ $(emcc -dumpversion 2>/dev/null | cut -d. -f1) -ge 4 ]]
}

use_emscripten() {
    has_emscripten && return
    can_build_player ||
        fail "missing: Emscripten 4 or newer; put emcc on the PATH, or install micromamba and try again"
    conda_install emscripten=4.0.9
    export PATH="$PATH:$tools/emscripten/bin"
    emscripten_prefix="$tools/emscripten/bin/"
}

# Downloads Debian's source packages, using private package lists so that apt's own stay untouched.
download_sources() {
    local apt="$tools/apt" file name version
    mkdir -p "$apt"/{parts,lists/partial,cache}
    for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.{list,sources}; do
        [[ -f $file ]] || continue
        sed -E 's/^Types:.*/Types: deb-src/; /^deb-src /d; s/^deb /deb-src /' "$file" >"$apt/parts/${file##*/}"
    done
    local options=(-o Dir::Etc::SourceList=/dev/null -o "Dir::Etc::SourceParts=$apt/parts"
        -o "Dir::State::Lists=$apt/lists" -o "Dir::Cache=$apt/cache" -o Acquire::Retries=3)
    # A repository without sources makes the update fail, which matters only if the next step does.
    apt-get "${options[@]}" update || true
    for name in "$@"; do
        # Newest first. A mirror can list an update whose sources it does not have.
        for version in $(apt-cache "${options[@]}" showsrc "$name" | sed -n 's/^Version: //p' | sort -urV); do
            (cd "$apt" && apt-get "${options[@]}" source --download-only "$name=$version") && continue 2
        done
        echo "found no source package for $name"
        return 1
    done
}

# generate_stemmer FOLDER: turns Snowball's sources into a libstemmer that knows only English.
generate_stemmer() (
    cd "$1" && mkdir -p src_c && cc -o snowball compiler/*.c &&
        ./snowball algorithms/english.sbl -o src_c/stem_UTF_8_english -eprefix english_UTF_8_ -r ../runtime -u &&
        echo 'english UTF_8 english' >english.txt &&
        perl libstemmer/mkmodules.pl libstemmer/modules.h src_c english.txt mkinc.mak utf8 &&
        sed 's/@MODULES_H@/modules.h/' libstemmer/libstemmer_c.in >libstemmer/libstemmer.c
)

use_library_sources() {
    local sources="$tools/sources" libraries=() name archives
    for name in cmark-gfm expat fmtlib fribidi harfbuzz libmd libzip snowball utf8proc yaml-cpp zlib; do
        [[ -d $sources/include && -d $sources/$name ]] || libraries+=("$name")
    done
    ((${#libraries[@]} > 0)) || return 0
    command -v apt-get >/dev/null ||
        fail "missing: apt-get, which provides the libraries' sources; build the site on Debian or Ubuntu"
    say "downloading the sources of ${libraries[*]}"
    quietly "download the libraries' sources" download_sources "${libraries[@]}"
    for name in "${libraries[@]}"; do
        # The folder gets its name last, so that an interrupted run is repeated.
        archives=("$tools/apt/$name"_*.orig.tar.*)
        rm -rf "${sources:?}"/{"$name",partial}
        mkdir -p "$sources/partial"
        tar -xf "${archives[0]}" -C "$sources/partial" --strip-components=1 --exclude='*/test'
        [[ $name != snowball ]] || quietly "generate the stemmer" generate_stemmer "$sources/partial"
        mv "$sources/partial" "$sources/$name"
    done
    rm -rf "$tools/apt"
    # One by one, because the rest of /usr/include is not for WebAssembly.
    mkdir -p "$sources/include"
    ln -sf /usr/include/{boost,fast_float,nlohmann,xxhash.h,cmark-gfm_export.h,cmark-gfm_version.h} \
        "$sources/include"
}

# Builds build/web/app/web/engine.js and engine.wasm.
build_engine() {
    local emscripten_prefix=''
    use_emscripten
    install_packages build core web
    use_library_sources
    emscripten_root=$("${emscripten_prefix}em-config" EMSCRIPTEN_ROOT)
    local platform="$emscripten_root/cmake/Modules/Platform/Emscripten.cmake"
    configure web "-DCMAKE_TOOLCHAIN_FILE=$platform" "-DLOCKSTEP_WEB_SOURCES=$tools/sources"
    build web "$@"
}

# Uses the Node.js on the PATH if it is new enough, and otherwise installs one.
use_node() {
    command -v npm >/dev/null && [[ $(node -p 'parseInt(process.versions.node)') -ge 26 ]] && return
    [[ -f $tools/nodejs/.installed ]] || command -v micromamba >/dev/null ||
        fail "missing: Node.js 26 or newer with npm; put them on the PATH, or install micromamba and try again"
    conda_install nodejs=26
    export PATH="$tools/nodejs/bin:$PATH"
}

# install_npm_packages FOLDER
install_npm_packages() {
    [[ $1/node_modules/.package-lock.json -nt $1/package-lock.json ]] && return
    say "installing the npm packages of ${1#"$root"/}"
    quietly "install the npm packages" npm ci --prefix "$1" --no-audit --no-fund
}

can_build_player() {
    has_emscripten || [[ -f $tools/emscripten/.installed ]] || command -v micromamba >/dev/null
}

# Prints the notices that the licenses of the site's contents require.
print_licenses() {
    local file sources="$tools/sources"
    echo 'Lockstep is free software under the GNU General Public License, version 3 or later.'
    for file in "$root"/resources/fonts/OFL-*.txt "$web"/node_modules/{preact,xz-decompress}/LICENSE* \
        "$sources"/{cmark-gfm/COPYING,fmtlib/LICENSE*,libmd/COPYING,utf8proc/LICENSE.md,yaml-cpp/LICENSE} \
        "$sources"/{expat/COPYING,fribidi/COPYING,harfbuzz/COPYING,libzip/LICENSE,snowball/COPYING,zlib/LICENSE} \
        /usr/share/doc/{libfast-float-dev,libxxhash-dev,nlohmann-json3-dev}/copyright \
        "$emscripten_root/LICENSE"; do
        [[ -f $file ]] || continue
        printf '\n==== %s ====\n\n' "$(basename "$(dirname "$file")")/${file##*/}"
        cat "$file"
    done
}

# Builds everything in build/web that the bundler reads.
build_modules() {
    build_engine engine teaching
    print_licenses >"$root/build/web/licenses.txt"
}

# The same, unless a checkout on this machine last built exactly these sources. A compiler cache
# cannot help here, because Emscripten's precompiled headers record absolute paths.
build_modules_with_cache() {
    local key archive
    key=$(cd "$root" && git ls-files -z --cached --others --exclude-standard \
        core app lessons resources CMakeLists.txt CMakePresets.json | sort -z | xargs -0 sha256sum | sha256sum)
    archive=$1/${key%% *}.tar
    if [[ -f $archive ]]; then
        say "reusing the WebAssembly modules in $archive"
        mkdir -p "$root/build/web"
        tar -xf "$archive" -C "$root/build/web"
        node "$web/codec/generate.js"
        return
    fi
    build_modules
    mkdir -p "$1"
    rm -f "$1"/*.tar
    tar -cf "$archive.partial" -C "$root/build/web" app/web/{engine,teaching}.{js,wasm,bin} \
        core/catalog/rules split licenses.txt
    mv "$archive.partial" "$archive"
}

# Builds build/web/player: the static site, and the same site as one file.
build_player() {
    use_node
    if [[ -n ${LOCKSTEP_WEB_CACHE:-} ]]; then
        build_modules_with_cache "$LOCKSTEP_WEB_CACHE"
    else
        build_modules
    fi
    install_npm_packages "$web"
    quietly "bundle the site" node "$web/build.js" "$root/build/web"
}
