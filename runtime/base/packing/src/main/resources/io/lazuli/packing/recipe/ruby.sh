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
  # Jekyll may take any other folder for pages.
  if [ "$ruby_framework" = jekyll ]; then ruby_bundle=$tools/bundle; else ruby_bundle=vendor/bundle; fi
  export BUNDLE_PATH="$ruby_bundle" BUNDLE_WITHOUT="${BUNDLE_WITHOUT-development:test}" BUNDLE_SILENCE_ROOT_WARNING=1
  export RACK_ENV="${RACK_ENV:-production}" RAILS_ENV="${RAILS_ENV:-production}" LANG="${LANG:-C.UTF-8}"
  mkdir -p "${ruby_bundle%/*}"
  [ -e "$ruby_bundle" ] || [ ! -d "$cache/gems" ] || cp -Rp "$cache/gems" "$ruby_bundle"
  ruby_install
  if ! $has_roles && [ "$ruby_framework" != script ] && ! $is_site && ! ruby_has_gem puma; then
    step bundle add puma || :
    ruby_has_gem puma || fail "the bundle lacks puma; put it into the Gemfile outside the groups $BUNDLE_WITHOUT, or add a Procfile"
  fi
  bundle clean
  rm -rf "$ruby_bundle"/ruby/*/cache
  [ ! -d "$ruby_bundle" ] || keep_in_cache "$ruby_bundle" gems
  ruby_gems=$ruby_bundle/ruby/$(ruby -e 'print RbConfig::CONFIG["ruby_version"]')
  profile "export BUNDLE_PATH=$ruby_bundle BUNDLE_FROZEN=1 BUNDLE_WITHOUT=$(quote "$BUNDLE_WITHOUT")" \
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
      $has_roles || printf '%s\n' "require_relative '$ruby_file'" \
        'run ObjectSpace.each_object(Sinatra::Base.singleton_class).max_by { |app| app.routes.values.sum(&:size) }' >config.ru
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
    # The task installs the libraries of Node.js again, which would remove the developers' ones.
    export YARN_PRODUCTION=false NPM_CONFIG_INCLUDE=dev
    [ ! -d node_modules ] || export SKIP_YARN_INSTALL=1
    bundle exec rake --prereqs >"$TMPDIR/tasks"
    if grep -q '^rake assets:precompile$' "$TMPDIR/tasks"; then
      step bundle exec rake assets:precompile ||
        fail "the assets were not built. A build has no database, and only the settings of --build-set and --build-secret."
    fi
  )
  [ ! -d tmp/cache/assets ] || keep_in_cache tmp/cache/assets rails-assets
  rm -rf tmp/cache/*
  $has_roles || ruby_start_rails
}

ruby_start_rails() {
  ruby_release='bundle exec rake db:migrate' ruby_shared=''
  # Rails 8 expects three more databases beside that of DATABASE_URL, on a server of the same machine.
  for ruby_name in cache queue cable; do
    if [ -f "db/${ruby_name}_schema.rb" ] && grep -qs "_production_$ruby_name" config/database.yml; then
      ruby_variable=$(echo "$ruby_name" | tr '[:lower:]' '[:upper:]')_DATABASE_URL ruby_shared="$ruby_shared $ruby_name"
      profile "[ -z \"\$DATABASE_URL\" ] || export $ruby_variable=\"\${$ruby_variable:-\$DATABASE_URL}\""
    fi
  done
  if [ -n "$ruby_shared" ]; then
    mkdir -p "$tools"
    printf '%s' "$ruby_solid" >"$tools/solid.rb"
    ruby_release="{ $ruby_release && bundle exec rails runner $tools/solid.rb$ruby_shared; }"
  fi
  set -- "$ruby_puma"
  if [ -d db/migrate ] || [ -n "$ruby_shared" ]; then set -- "$@" "release: [ -z \"\$DATABASE_URL\" ] || $ruby_release"; fi
  default_process "$@"
}
