# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for Node.js. Development libraries stay, because many start scripts and migrations use them.

node_prepare() {
  export NPM_CONFIG_FUND=false NPM_CONFIG_AUDIT=false NPM_CONFIG_UPDATE_NOTIFIER=false
  export PATH="$app/$tools/node/bin:$PATH:$app/node_modules/.bin"
  profile 'export NODE_ENV="${NODE_ENV:-production}" NEXT_TELEMETRY_DISABLED=1 NPM_CONFIG_UPDATE_NOTIFIER=false'
  node_usual_manager=$node_manager
  # Any command of pnpm 12 may write a lock file, which then has no libraries.
  node_own_pnpm_lock=
  [ ! -f pnpm-lock.yaml ] || node_own_pnpm_lock=pnpm-lock.yaml
  # A word such as 'bundle' does not name Bun.
  case " $build_command " in '  ' | *[!a-z]bun[!a-z]* | *[!a-z]bunx[!a-z]*) [ -z "$node_bun_version" ] || node_add_bun ;; esac
  case $build_command in
    '') if $node_installs && [ "$node_installer" != bun ]; then node_install_manager; fi ;;
    *"$node_manager"*) node_install_manager ;;
  esac
  node_compare_versions
  if [ -d "$cache/next" ] && [ ! -e .next ]; then
    mkdir .next
    cp -Rp "$cache/next" .next/cache
  fi
}

# It stays in the package, because a Procfile may call it.
node_install_manager() {
  has npm || fail "the toolchain has Node.js, but no npm"
  [ -n "$node_manager_package" ] || return 0
  node_share_trust
  if [ -z "$node_wished_package" ] || ! node_install_tool "$node_wished_package"; then
    node_install_tool "$node_manager_package"
  fi
  export PNPM_HOME="$cache/pnpm-home" YARN_GLOBAL_FOLDER="$cache/yarn-global"
  # Plug'n'Play would lead into the cache, which instances do not have.
  export YARN_NODE_LINKER=node-modules YARN_ENABLE_TELEMETRY=0
  profile 'export PATH="$PWD/'"$tools"'/node/bin:$PATH" YARN_NODE_LINKER=node-modules YARN_ENABLE_TELEMETRY=0' \
    'export pnpm_config_verify_deps_before_run=false'
}

node_install_tool() { step npm install --global --prefer-offline --prefix "$tools/node" "$1"; }

# The other managers do not read the global settings of npm, and neither does npm with a prefix. All read this variable.
node_share_trust() {
  { npm config list --json 2>/dev/null || :; } >"$TMPDIR/npm-of-source.json"
  { npm config list --json --global 2>/dev/null || :; } >"$TMPDIR/npm-of-toolchain.json"
  node -e 'const attempt = action => { try { return action() } catch { return "" } };
    const read = file => attempt(() => fs.readFileSync(file, "utf8"));
    const settings = process.argv.slice(1).map(file => attempt(() => JSON.parse(read(file))));
    const texts = [process.env.NODE_EXTRA_CA_CERTS, process.env.SSL_CERT_FILE, ...settings.map(one => one.cafile)].map(read)
      .concat(...settings.map(one => one.ca || []));
    const certificates = texts.join("\n").match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
    for (const one of new Set(certificates)) console.log(one)' "$TMPDIR"/npm-of-*.json >"$TMPDIR/npm-roots.pem"
  rm "$TMPDIR"/npm-of-*.json
  [ ! -s "$TMPDIR/npm-roots.pem" ] || export NODE_EXTRA_CA_CERTS="$TMPDIR/npm-roots.pem"
}

# Its own install script would download past the mirror, and keep two copies. The baseline runs on the most processors.
node_install_bun() {
  step npm install --global --prefer-offline --ignore-scripts --prefix "$TMPDIR/bun" "bun@$1" || return
  for node_bun in "$TMPDIR"/bun/lib/node_modules/bun/node_modules/@oven/*-baseline/bin/bun \
    "$TMPDIR"/bun/lib/node_modules/bun/node_modules/@oven/*/bin/bun; do
    if "$node_bun" --version >/dev/null 2>&1; then
      mkdir -p "$tools/node/bin" && mv "$node_bun" "$tools/node/bin/bun" && ln -sf bun "$tools/node/bin/bunx"
      return
    fi
  done
  return 1
}

node_add_bun() {
  node_share_trust
  if node_install_bun "$node_bun_version" || { [ "$node_bun_version" != 1 ] && node_install_bun 1; }; then
    export BUN_INSTALL_CACHE_DIR="$cache/bun"
    profile 'export PATH="$PWD/'"$tools"'/node/bin:$PATH"'
  elif [ "$node_installer" = bun ]; then
    warn "Bun could not be installed, so $node_manager installs the libraries, and passes over any lock file of Bun"
    node_installer=$node_manager
  else
    warn "Bun could not be installed"
  fi
  rm -rf "$TMPDIR/bun"
}

# Warns of each version that the source asks for in vain. The library for ranges is that of npm.
node_compare_versions() {
  [ -n "$node_asked_versions" ] || return 0
  printf '%s\n' "$node_asked_versions" | while read -r program file range; do
    version=$("$program" --version 2>/dev/null </dev/null) || continue
    node -e 'const [npm, version, range] = process.argv.slice(1);
      const semver = require(require.resolve("semver", { paths: [path.dirname(fs.realpathSync(npm))] }));
      process.exit(semver.satisfies(version, range) ? 0 : 1)' "$(command -v npm)" "$version" "$range" 2>/dev/null </dev/null ||
      warn "$file asks for $program $range, but the build has $version"
  done
}

node_build() {
  $node_installs || return 0
  [ "$node_installer" != bun ] || node_manager=bun
  [ -z "$node_prebuild" ] || node_run_before_install "$node_prebuild"
  if [ "$node_installer" != bun ] || ! node_install_by_bun; then
    node_manager=$node_usual_manager
    [ "$node_installer" != bun ] || node_install_manager
    node_install_by_manager
  fi
  export NODE_ENV="${NODE_ENV:-production}"
  [ -z "$node_script" ] || step "$node_manager" run "$node_script"
}

# With links into the cache, a build that changes a library would change it for the next one.
node_install_by_bun() {
  node_lock=bun.lock
  [ -f bun.lock ] || node_lock=bun.lockb
  node_modules_are_new=true
  [ ! -e node_modules ] || node_modules_are_new=false
  if node_install "$node_lock" --frozen-lockfile bun install --backend=copyfile --no-progress; then return 0; fi
  warn "bun install has failed, so $node_usual_manager installs the libraries, and passes over any lock file of Bun"
  if $node_modules_are_new; then rm -rf node_modules; fi
  return 1
}

node_install_by_manager() {
  case $node_manager_package in
    pnpm@*) node_install "$node_own_pnpm_lock" --frozen-lockfile pnpm install --reporter=append-only ;;
    yarn@*)
      node_lead_yarn_to_mirror
      node_install yarn.lock --frozen-lockfile yarn install --non-interactive --no-progress
      ;;
    @yarnpkg/*) node_install yarn.lock --immutable yarn install ;;
    *) if [ -f package-lock.json ] || [ -f npm-shrinkwrap.json ]; then
      step npm ci --include=dev
    else
      step npm install --include=dev
    fi ;;
  esac
}

node_run_before_install() (
  export NODE_ENV="${NODE_ENV:-production}" pnpm_config_verify_deps_before_run=false
  # Since version 2, Yarn runs no script before it has installed.
  case $node_manager/$node_manager_package in yarn/@yarnpkg/*) step npm run "$1" ;; *) step "$node_manager" run "$1" ;; esac
)

# node_install LOCK_FILE OPTION_FOR_IT COMMAND...
node_install() (
  [ ! -f "$1" ] || set -- "$@" "$2"
  shift 2
  unset NODE_ENV
  step "$@"
)

# Yarn 1 takes the addresses in its lock file as they are.
node_lead_yarn_to_mirror() {
  [ -n "$NPM_CONFIG_REGISTRY" ] || return 0
  # Without this key it sends no password, and npm warns of it.
  sed -n 's/:_auth=.*/:always-auth=true/p' "$HOME/.npmrc" >"$TMPDIR/npmrc" 2>/dev/null && cat "$TMPDIR/npmrc" >>"$HOME/.npmrc"
  home_file .yarnrc "registry \"$NPM_CONFIG_REGISTRY\""
  [ ! -f yarn.lock ] || node -e 'fs.writeFileSync("yarn.lock", fs.readFileSync("yarn.lock", "utf8").replace(
    /https:\/\/registry\.(yarnpkg\.com|npmjs\.org)\//g, () => process.env.NPM_CONFIG_REGISTRY.replace(/\/*$/, "/")))'
}

# pnpm 12 is one large program with five names, each of which would be a copy in the package.
node_shrink_pnpm() (
  cd "$tools/node/lib/node_modules/pnpm" 2>/dev/null && cmp -s pnpm pnpx || exit 0
  rm -rf pn pnx pnpx node_modules/@pnpm/exe.*
  printf '%s\n' '#!/bin/sh' 'exec pnpm dlx "$@"' >pnpx
  chmod +x pnpx
  ln -s pnpm pn
  ln -s pnpx pnx
)

node_finish() {
  node_shrink_pnpm
  rm -rf node_modules/.cache "$cache/next"
  [ ! -d .next/cache ] || mv .next/cache "$cache/next"
  if [ -z "$build_command" ] && [ -n "$node_cleanup" ]; then step "$node_manager" run "$node_cleanup"; fi
}
