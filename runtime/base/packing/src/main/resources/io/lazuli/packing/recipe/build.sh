# shellcheck shell=sh disable=SC2016,SC2034,SC2154
# Runs a build. The functions of its recipes and the variables of its plan stand before this part.
set -e
app=$(pwd -P)
cache=$LAZULI_CACHE_DIR
tools=.lazuli-tools

fail() {
  printf 'lazuli: %s\n' "$*" >&2
  exit 1
}

# lacks TOOL REMEDY
lacks() { fail "the toolchain has no $1; $2, or ask the cloud's owner for 'lazuli toolchain official on'"; }

warn() { printf 'lazuli: warning: %s\n' "$*"; }

step() {
  printf '$ %s\n' "$*"
  "$@"
}

has() { command -v "$1" >/dev/null; }

# Each program of the result starts with these lines, before those of the application's own profile.
profile() {
  mkdir -p .profile.d
  printf '%s\n' "$@" >>.profile.d/00-lazuli.sh
}

profile_listen_address() {
  profile 'case $HOST in *:*) LAZULI_LISTEN="[$HOST]:$PORT" ;; *) LAZULI_LISTEN="$HOST:$PORT" ;; esac' 'export LAZULI_LISTEN'
}

# Quotes one word for a line of the Procfile.
quote() {
  case $1 in
    *[!A-Za-z0-9_./-]*) printf "'%s'" "$(printf '%s' "$1" | sed "s/'/'\\\\''/g")" ;;
    *) printf '%s' "$1" ;;
  esac
}

# default_process LINE...
default_process() {
  if ! $has_roles && [ ! -s Procfile ]; then
    printf '%s\n' "$@" >Procfile
    printf 'There is no Procfile, so it gets one: %s\n' "$1"
    shift
    [ $# -eq 0 ] || printf 'It also has: %s\n' "$@"
  fi
}

# default_program FOLDER NAME...: the file $TMPDIR/programs names those in the folder. The web role is the only one, or else the
# first with one of these names or a usual one.
default_program() {
  ! $has_roles || return 0
  program_folder=$1
  shift
  [ "$(sort -u "$TMPDIR/programs" | wc -l)" -ne 1 ] || set -- "$(head -n 1 "$TMPDIR/programs")"
  for program in "$@" web server api app; do
    if [ -n "$program" ] && grep -Fqx -- "$program" "$TMPDIR/programs"; then
      default_process "web: $(quote "$program_folder/$program")"
      return
    fi
  done
  fail "it has built several programs in $program_folder: $(paste -s -d ' ' "$TMPDIR/programs");" \
    "add a Procfile with a line such as 'web: $program_folder/$(head -n 1 "$TMPDIR/programs")'"
}

# filter_file FILE COMMAND...
filter_file() {
  (shift && "$@") <"$1" >"$TMPDIR/filtered"
  cat "$TMPDIR/filtered" >"$1"
}

# keep_in_cache FOLDER NAME: a build may be stopped at any time, so only a whole copy gets the name.
keep_in_cache() {
  rm -rf "${cache:?}/$2.new" "${cache:?}/$2.old"
  cp -Rp "$1" "$cache/$2.new"
  [ ! -e "$cache/$2" ] || mv "$cache/$2" "$cache/$2.old"
  mv "$cache/$2.new" "$cache/$2"
  rm -rf "${cache:?}/$2.old"
}

home_file() {
  mkdir -p "$(dirname "$HOME/$1")"
  [ -z "$2" ] || printf '%s\n' "$2" >"$HOME/$1"
}

home_file .npmrc "$LAZULI_NPMRC"
home_file .m2/settings.xml "$LAZULI_MAVEN_SETTINGS"
home_file .nuget/NuGet/NuGet.Config "$LAZULI_NUGET_CONFIG"
unset LAZULI_NPMRC LAZULI_MAVEN_SETTINGS LAZULI_NUGET_CONFIG

export XDG_CACHE_HOME="$cache" NPM_CONFIG_CACHE="$cache/npm" PIP_CACHE_DIR="$cache/pip" NUGET_PACKAGES="$cache/nuget"
export GRADLE_USER_HOME="$cache/gradle" GOMODCACHE="$cache/go" CARGO_HOME="$cache/cargo"
export DO_NOT_TRACK=1 NEXT_TELEMETRY_DISABLED=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 NG_CLI_ANALYTICS=false
export ASTRO_TELEMETRY_DISABLED=1 NUXT_TELEMETRY_DISABLED=1 GATSBY_TELEMETRY_DISABLED=1

# Runs the function NAME_$1 of each recipe that has one.
phase() {
  for recipe in $recipes; do
    if has "${recipe}_$1"; then "${recipe}_$1"; fi
  done
}

[ -z "$warnings" ] || printf '%s\n' "$warnings" | while IFS= read -r line; do warn "$line"; done
phase prepare
if [ -n "$build_command" ]; then
  printf '$ %s\n' "$build_command"
  "$(command -v bash || echo sh)" -ec "$build_command"
else
  phase dependencies
  phase build
fi
phase finish
[ -z "$web_line" ] || default_process "web: $web_line"
