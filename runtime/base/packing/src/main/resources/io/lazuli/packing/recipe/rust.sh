# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for Rust. It compiles in the cache, and copies only the programs to target/release.

rust_prepare() {
  rust_config=$CARGO_HOME/config.toml
  if grep -qs '^registries.lazuli' "$rust_config"; then rm "$rust_config"; fi
  [ -n "$LAZULI_MIRROR_CARGO" ] || return 0
  mkdir -p "$CARGO_HOME"
  printf '%s\n' "registries.lazuli.index = \"sparse+$LAZULI_MIRROR_CARGO\"" 'source.crates-io.replace-with = "lazuli"' \
    'registry.global-credential-providers = ["cargo:token"]' >"$rust_config"
  # Cargo sends the token as the header Authorization.
  if [ -n "$LAZULI_MIRROR_CARGO_PASSWORD" ]; then
    rust_login=$(printf '%s:%s' "$LAZULI_MIRROR_CARGO_USER" "$LAZULI_MIRROR_CARGO_PASSWORD" | base64 | tr -d '\n')
    export CARGO_REGISTRIES_LAZULI_TOKEN="Basic $rust_login"
  elif [ -n "$LAZULI_MIRROR_CARGO_USER" ]; then
    export CARGO_REGISTRIES_LAZULI_TOKEN="$LAZULI_MIRROR_CARGO_USER"
  fi
}

rust_build() {
  has cargo || fail "the toolchain has Rust, but no Cargo"
  # The toolchain's version fits the source, but rustup would download it again under the name that the source gives it.
  if has rustup && ! grep -qs 'nightly\|beta' rust-toolchain rust-toolchain.toml; then
    rust_default=$(cd "$TMPDIR" && rustup default 2>/dev/null | cut -d ' ' -f 1)
    [ -z "$rust_default" ] || export RUSTUP_TOOLCHAIN="${RUSTUP_TOOLCHAIN:-$rust_default}"
  fi
  set -- --release --message-format=json-render-diagnostics
  if [ -f Cargo.lock ]; then set -- "$@" --locked; else warn "there is no Cargo.lock, so each build may take other versions"; fi
  # Cargo knows a changed file only by its time.
  find . -type f -exec touch {} +
  echo "\$ cargo build $*"
  CARGO_TARGET_DIR=$cache/cargo-target cargo build "$@" >"$TMPDIR/artifacts"
  sed -n 's/.*"executable":"\([^"]*\)".*/\1/p' "$TMPDIR/artifacts" >"$TMPDIR/paths"
  [ -s "$TMPDIR/paths" ] || fail "Cargo has built no program; for a site or a library give --build-command"
  mkdir -p target/release
  while IFS= read -r rust_program; do cp "$rust_program" target/release; done <"$TMPDIR/paths"
  profile 'export PATH="$PWD/target/release:$PATH"' \
    '[ -z "$PORT" ] || export ROCKET_ADDRESS="${ROCKET_ADDRESS:-$HOST}" ROCKET_PORT="${ROCKET_PORT:-$PORT}"'
  sed 's|.*/||' "$TMPDIR/paths" >"$TMPDIR/programs"
  default_program target/release "$(rust_package_key default-run)" "$(rust_package_key name)"
}

rust_package_key() { sed -n "/^\[package\]/,/^\[/s/^$1 *= *[\"']\([^\"']*\).*/\1/p" Cargo.toml; }
