# shellcheck shell=sh disable=SC2016,SC2154
# Lends a build the programs of other images. Each function gets the directory in which its image is shown.
# companion_NAME_prepare runs before build.sh and before each probe. companion_NAME_finish is optional, and runs after build.sh.

# Only these programs go on the PATH, because the image's other ones need its own libraries.
companion_programs() {
  mkdir -p "$TMPDIR/companions" && ln -s "$@" "$TMPDIR/companions" && export PATH="$TMPDIR/companions:$PATH"
}

companion_composer_prepare() {
  companion_programs "$1/usr/bin/composer"
}

companion_node_prepare() {
  companion_programs "$1/usr/local/bin/node" "$1/usr/local/bin/npm" "$1/usr/local/bin/npx"
  # Node.js 25 and later need this library, which only images with a compiler have.
  if ! node --version >/dev/null 2>&1; then
    mkdir -p "$TMPDIR/companion-libraries"
    ln -s "$1"/usr/lib/*/libatomic.so.1 "$TMPDIR/companion-libraries"
    export LD_LIBRARY_PATH="${LD_LIBRARY_PATH:+$LD_LIBRARY_PATH:}$TMPDIR/companion-libraries"
  fi
}

# ExecJS looks for Node.js while Rails starts.
companion_node_is_run() {
  grep -shv -e '^[[:space:]]*#' -e '^[[:space:]]*build[[:space:]]*[=:]' Procfile service.conf |
    grep -Eq 'node_modules|(^|[^[:alnum:]_.-])(node|npm|npx|pnpm|yarn)($|[^[:alnum:]_./-])' && return
  grep -sq '^ *execjs (' Gemfile.lock && return
  ! $has_roles && [ ! -s Procfile ] && { [ -f server.js ] || grep -sq '"start" *:' package.json; }
}

companion_node_finish() {
  if $is_site; then return 0; fi
  cd "$app" || return
  if ! companion_node_is_run; then
    printf '%s\n' 'Node.js is not part of the result, because no line of the Procfile calls node, npm, npx, pnpm or yarn.'
    return 0
  fi
  printf '%s\n' 'Node.js and npm stay in the result, because the application runs them.'
  mkdir -p "$tools/nodejs/bin" "$tools/nodejs/lib/node_modules"
  cp -P "$1/usr/local/bin/node" "$1/usr/local/bin/npm" "$1/usr/local/bin/npx" "$tools/nodejs/bin"
  cp -RP "$1/usr/local/lib/node_modules/npm" "$tools/nodejs/lib/node_modules"
  profile 'export PATH="$PWD/'"$tools"'/nodejs/bin:$PATH"'
}
