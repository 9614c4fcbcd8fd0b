# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for Ruby. It installs the gems into vendor/bundle, and serves Rack and Rails with Puma.

ruby_prepare() {
  [ -n "$LAZULI_MIRROR_GEMS" ] || return 0
  export BUNDLE_MIRROR__RUBYGEMS__ORG="$LAZULI_MIRROR_GEMS_WITH_LOGIN"
  home_file .gemrc ":sources: [\"$LAZULI_MIRROR_GEMS_WITH_LOGIN\"]"
}

ruby_has_gem() { bundle info --path "$1" >/dev/null 2>&1; }

ruby_dependencies() {
  has bundle || lacks Bundler "install Debian's package bundler on the nodes"
  export BUNDLE_PATH=vendor/bundle BUNDLE_WITHOUT="${BUNDLE_WITHOUT-development:test}" BUNDLE_SILENCE_ROOT_WARNING=1
  export RACK_ENV="${RACK_ENV:-production}" RAILS_ENV="${RAILS_ENV:-production}" LANG="${LANG:-C.UTF-8}"
  mkdir -p vendor
  [ -e vendor/bundle ] || [ ! -d "$cache/gems" ] || cp -Rp "$cache/gems" vendor/bundle
  ruby_install
  if ! $has_roles && [ "$ruby_framework" != script ] && ! $is_site && ! ruby_has_gem puma; then
    step bundle add puma
  fi
  bundle clean
  rm -rf vendor/bundle/ruby/*/cache
  [ ! -d vendor/bundle ] || keep_in_cache vendor/bundle gems
  ruby_gems=vendor/bundle/ruby/$(ruby -e 'print RbConfig::CONFIG["ruby_version"]')
  profile "export BUNDLE_PATH=vendor/bundle BUNDLE_FROZEN=1 BUNDLE_WITHOUT=$(quote "$BUNDLE_WITHOUT")" \
    'export RACK_ENV="${RACK_ENV:-production}" RAILS_ENV="${RAILS_ENV:-production}"' \
    'export GEM_PATH="$PWD/'"$ruby_gems"':$GEM_PATH" PATH="$PWD/bin:$PWD/'"$ruby_gems"'/bin:$PATH"'
  profile_listen_address
}

ruby_install() {
  if [ ! -f Gemfile.lock ]; then
    warn "there is no Gemfile.lock, so each build may take other versions"
    step bundle install
    return
  fi
  if [ "$(uname)" = Linux ] && ! grep -Eq "^  (ruby|$(uname -m)-linux(-gnu|-musl)?)[[:space:]]*\$" Gemfile.lock; then
    warn "Gemfile.lock was made for another platform"
    step bundle lock --add-platform "$(uname -m)-linux"
  fi
  (export BUNDLE_FROZEN=1 && step bundle install)
}

ruby_build() {
  ruby_puma='web: bundle exec puma --bind "tcp://$LAZULI_LISTEN"'
  case $ruby_framework in
    rails) ruby_build_rails ;;
    rack) default_process "$ruby_puma" ;;
    sinatra)
      $has_roles || printf '%s\n' "require_relative '$ruby_file'" 'run Sinatra::Application' >config.ru
      default_process "$ruby_puma"
      ;;
    jekyll) (export JEKYLL_ENV="${JEKYLL_ENV:-production}" && step bundle exec jekyll build) ;;
    script) default_process "web: bundle exec ruby $ruby_file" ;;
  esac
}

ruby_build_rails() {
  profile 'export RAILS_LOG_TO_STDOUT="${RAILS_LOG_TO_STDOUT-1}" RAILS_SERVE_STATIC_FILES="${RAILS_SERVE_STATIC_FILES-1}"'
  mkdir -p log tmp/pids tmp/cache
  [ ! -d "$cache/rails-assets" ] || cp -Rp "$cache/rails-assets" tmp/cache/assets
  (
    # Rails does not start without these. The build needs neither.
    export SECRET_KEY_BASE="${SECRET_KEY_BASE:-only-for-the-build}"
    if ruby_has_gem pg; then export DATABASE_URL="${DATABASE_URL:-postgresql://127.0.0.1:1/none}"; fi
    bundle exec rake --prereqs >"$TMPDIR/tasks"
    if grep -q '^rake assets:precompile$' "$TMPDIR/tasks"; then
      step bundle exec rake assets:precompile ||
        fail "the assets were not built. A build has no database, and only the settings of --build-set and --build-secret."
    fi
  )
  [ ! -d tmp/cache/assets ] || keep_in_cache tmp/cache/assets rails-assets
  rm -rf tmp/cache/*
  set -- "$ruby_puma"
  [ ! -d db/migrate ] || set -- "$@" 'release: [ -z "$DATABASE_URL" ] || bundle exec rake db:migrate'
  default_process "$@"
}
