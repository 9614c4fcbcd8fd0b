# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for PHP. The result has php-server.sh, which starts Apache.

php_prepare() {
  export COMPOSER_CACHE_DIR="$cache/composer"
  if [ -n "$LAZULI_MIRROR_COMPOSER" ]; then
    export COMPOSER_HOME="$HOME/.composer"
    php_helper configure-mirror
  fi
}

# php_helper TASK [ARGUMENT...] runs a task of php-composer.php.
php_helper() { printf '%s' "$php_composer" | php -d display_errors=stderr -- "$@"; }

# For the rest of the build, and for the roles.
php_export() {
  profile "export $*"
  eval "export $*"
}

php_dependencies() {
  mkdir -p "$tools/php/bin"
  php_export 'LAZULI_PHP="$PWD/'"$tools"'/php"'
  php_export 'PATH="$LAZULI_PHP/bin:$PATH:$PWD/vendor/bin"'
  php_install_server
  if has docker-php-ext-install && has apt-get; then php_complete_image; fi
  if has "php_before_$php_framework"; then "php_before_$php_framework"; fi
  [ -f composer.json ] || return 0
  has composer || lacks Composer "install Debian's package composer on the nodes"
  export COMPOSER_ALLOW_SUPERUSER=1 COMPOSER_NO_INTERACTION=1
  if [ -n "$LAZULI_MIRROR_COMPOSER" ] && [ -f composer.lock ]; then php_helper lead-lock-to-mirror; fi
  step composer install --no-dev --optimize-autoloader --no-progress
}

php_install_server() {
  printf '%s' "$php_apache" >"$LAZULI_PHP/apache.conf"
  printf '%s' "$php_server" >"$LAZULI_PHP/bin/php-server"
  chmod +x "$LAZULI_PHP/bin/php-server"
  ln -sf php-server "$LAZULI_PHP/bin/heroku-php-apache2"
  ln -sf php-server "$LAZULI_PHP/bin/heroku-php-nginx"
  profile_listen_address
  if ! $has_roles || grep -qs 'php-server\|heroku-php-' Procfile service.conf; then php-server -t; fi
}

# Only the application's folder outlasts a build, so it gets a copy of what the official image lacks.
php_complete_image() {
  php_missing=$(php_helper missing-extensions)
  has unzip || [ ! -f composer.json ] || php_missing="$php_missing unzip"
  [ -n "$php_missing" ] || return 0
  if [ "$(id -u)" != 0 ]; then
    warn "the image's user is not root, so the build cannot add: $php_missing"
    return
  fi
  php_kept=$cache/php-$({ echo "$php_missing" && php --version && cat /etc/os-release; } | cksum | tr ' ' -)
  [ -d "$php_kept" ] || php_compile_extensions
  cp -R "$php_kept/." "$LAZULI_PHP"
  php_export 'PHP_INI_SCAN_DIR="$PHP_INI_SCAN_DIR:$LAZULI_PHP/ini"' \
    'LD_LIBRARY_PATH="${LD_LIBRARY_PATH:+$LD_LIBRARY_PATH:}$LAZULI_PHP/lib"'
}

# shellcheck disable=SC2046,SC2086
php_compile_extensions() {
  rm -rf "$cache"/php-*
  mkdir -p "$php_kept.new/bin" "$php_kept.new/ini" "$php_kept.new/lib"
  ldconfig -p | sed -n 's/^[[:space:]]\([^ ]*\) .*/\1/p' >"$TMPDIR/libraries"
  set -- $(php_helper packages-for $php_missing)
  if [ $# -gt 0 ]; then
    step apt-get update -qq
    step env DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "$@"
  fi
  for php_name in $php_missing; do
    case $php_name in
      unzip) cp "$(command -v unzip)" "$php_kept.new/bin" && continue ;;
      gd) php_quietly docker-php-ext-configure gd --with-freetype --with-jpeg --with-webp ;;
    esac
    php_quietly docker-php-ext-install "-j$(nproc)" --ini-name /dev/null "$php_name"
    cp "$(php -r 'echo PHP_EXTENSION_DIR;')/$php_name.so" "$php_kept.new/lib"
    case $php_name in opcache) php_key=zend_extension ;; *) php_key=extension ;; esac
    printf '%s = "${LAZULI_PHP}/lib/%s.so"\n' "$php_key" "$php_name" >>"$php_kept.new/ini/extensions.ini"
  done
  ldd "$php_kept.new"/*/* 2>/dev/null | while read -r php_name _ php_path _; do
    if [ -f "$php_path" ] && ! grep -qxF "$php_name" "$TMPDIR/libraries"; then cp "$php_path" "$php_kept.new/lib"; fi
  done
  mv "$php_kept.new" "$php_kept"
}

# A compiler prints thousands of lines.
php_quietly() {
  printf '$ %s\n' "$*"
  "$@" >"$TMPDIR/output" 2>&1 || { tail -n 40 "$TMPDIR/output" && fail "$1 has failed"; }
}

php_before_laravel() {
  mkdir -p bootstrap/cache storage/framework/cache storage/framework/sessions storage/framework/views storage/logs
  php_export 'APP_ENV="${APP_ENV:-production}" APP_DEBUG="${APP_DEBUG:-false}" LOG_CHANNEL="${LOG_CHANNEL:-stderr}"'
  profile 'case ${DB_CONNECTION:-pgsql}:$DATABASE_URL in' \
    '  pgsql:postgres*) export DB_CONNECTION=pgsql DB_URL="${DB_URL:-$DATABASE_URL}" ;;' 'esac'
  # Since Laravel 11 these three are in the database by default.
  [ -f .env ] || [ -f .env.production ] || profile 'if [ -z "$DB_CONNECTION$DB_URL$DB_HOST" ]; then' \
    '  export SESSION_DRIVER="${SESSION_DRIVER:-file}" CACHE_STORE="${CACHE_STORE:-file}"' \
    '  export QUEUE_CONNECTION="${QUEUE_CONNECTION:-sync}"' 'fi'
}

php_before_symfony() {
  php_export 'APP_ENV="${APP_ENV:-prod}"'
  # Symfony does not start without one of them.
  [ -e .env ] || [ -e .env.dist ] || : >.env
}

php_build() {
  if [ -n "$node_manager" ] && [ -z "$node_script" ] && php_helper has-script package.json production; then
    step "$node_manager" run production
  fi
  if php_helper has-script composer.json compile; then step composer run-script --no-dev compile; fi
  if grep -qs 'heroku-php-' Procfile; then php_stand_in_for_heroku; fi
  case $php_framework in
    laravel) php_after_laravel ;;
    symfony) php_after_symfony ;;
    plain) for php_root in public . web; do
      if [ -f "$php_root/index.php" ]; then default_process "web: php-server $php_root" && break; fi
    done ;;
  esac
}

php_stand_in_for_heroku() {
  php_programs=$(composer config bin-dir)
  mkdir -p "$php_programs"
  for php_name in heroku-php-apache2 heroku-php-nginx; do
    rm -f "$php_programs/$php_name"
    printf '#!/bin/sh\nexec "$LAZULI_PHP/bin/%s" "$@"\n' "$php_name" >"$php_programs/$php_name"
    chmod +x "$php_programs/$php_name"
  done
  ! grep -q heroku-php-nginx Procfile || warn "heroku-php-nginx starts Apache here, which reads no configuration of nginx"
}

php_after_laravel() {
  # These have the paths and the variables of the build.
  rm -f bootstrap/cache/config.php bootstrap/cache/routes*.php storage/framework/views/*.php
  case $(readlink public/storage) in /*) rm public/storage ;; esac
  if [ -d storage/app/public ] && [ ! -e public/storage ]; then ln -sf ../storage/app/public public/storage; fi
  default_process 'web: php-server public' 'release: [ -z "$DB_CONNECTION" ] || php artisan migrate --force'
}

php_after_symfony() {
  [ ! -f importmap.php ] || step php bin/console asset-map:compile
  # It may have the paths of the build.
  rm -rf var/cache
  set -- 'web: php bin/console cache:warmup && php-server public'
  if grep -qs DoctrineMigrationsBundle config/bundles.php; then
    set -- "$@" 'release: [ -z "$DATABASE_URL" ] || php bin/console doctrine:migrations:migrate -n --allow-no-migration'
  fi
  default_process "$@"
}
