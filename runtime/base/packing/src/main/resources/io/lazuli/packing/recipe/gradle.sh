# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for Gradle. The init script gradle.groovy leads to the mirror, and chooses the tasks.

gradle_build() {
  printf '%s\n' "$gradle_init" >"$TMPDIR/init.gradle"
  if [ -f gradlew ] && [ -f gradle/wrapper/gradle-wrapper.jar ]; then
    # A checkout on Windows may have changed the line ends.
    filter_file gradlew tr -d '\r'
    chmod +x gradlew
    set -- ./gradlew
    if has gradle && ! ./gradlew --version >"$TMPDIR/version" 2>&1; then
      grep -v '^[[:space:]]*at ' "$TMPDIR/version" || :
      warn "the wrapper cannot get or start its version of Gradle, so the toolchain's Gradle builds"
      set -- gradle
    fi
  else
    has gradle || lacks Gradle "add Gradle's wrapper with its jar to the source"
    [ ! -d gradle/wrapper ] || warn "the wrapper lacks gradlew or its jar, so the toolchain's Gradle builds"
    set -- gradle
  fi
  export LAZULI_HAS_ROLES="$has_roles"
  # The daemon's log stays out of the cache, because older versions write the values of all variables to it.
  step "$@" --no-daemon --console=plain --build-cache --no-configure-on-demand -Dorg.gradle.daemon.registry.base="$TMPDIR/daemon" \
    --init-script "$TMPDIR/init.gradle" :lazuliBuild
  rm -rf .gradle
  for gradle_folder in build/install/*/bin */build/install/*/bin; do
    find "$gradle_folder" -type f ! -name '*.bat' 2>/dev/null || :
  done >"$TMPDIR/programs"
  [ ! -s "$TMPDIR/programs" ] || default_program .
}
