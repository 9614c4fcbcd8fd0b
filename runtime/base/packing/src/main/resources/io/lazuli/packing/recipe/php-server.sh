#!/bin/sh
# php-server [-C APACHE_FILE] [-i INI_FILE] [FOLDER] serves the folder with Apache and mod_php. -t only looks for them.
# Under the names of Heroku's two servers it takes their options too.
# shellcheck disable=SC2016,SC2154
set -e
apache=/usr/sbin/apache2 modules=/usr/lib/apache2/modules
mib_per_worker=16 max_workers=256
included='' settings='' fallback=false only_test=false

say() { printf 'lazuli: %s\n' "$*" >&2; }
fail() { say "$@" && exit 1; }

while getopts :C:c:F:f:i:l:p:tv-: option; do
  case ${0##*-}:$option in
    nginx:[Cc]) fallback=true && say "Apache does not read $OPTARG. It passes each path without a file to index.php" ;;
    *:C) included=$(realpath -e -- "$OPTARG") ;;
    *:i) settings=$OPTARG ;;
    *:t) only_test=true ;;
    *:v) ;;
    *:[?:]) fail "usage: ${0##*/} [-C APACHE_FILE] [-i INI_FILE] [FOLDER]" ;;
    *) say "the option -$option $OPTARG has no effect here" ;;
  esac
done
shift $((OPTIND - 1))

version=$(php -n -r 'echo PHP_MAJOR_VERSION, ".", PHP_MINOR_VERSION;')
for library in "$modules/libphp$version.so" "$modules/libphp${version%.*}.so" "$modules/libphp.so"; do
  [ ! -f "$library" ] || break
done
if [ ! -x "$apache" ] || [ ! -f "$library" ]; then
  fail "the toolchain has PHP, but no Apache for it; Debian's package is libapache2-mod-php$version," \
    "and 'lazuli toolchain official on' allows an image that has it"
fi
[ -f /etc/mime.types ] || fail "Apache needs /etc/mime.types; Debian's package is media-types"
if $only_test; then exit; fi

[ -n "$PORT" ] || fail "only a web role can run ${0##*/}"
[ -d "${1:-.}" ] || fail "the application has no folder '$1' to serve"
root=$(realpath -- "${1:-.}") top=$(realpath "$LAZULI_PHP/../..")
if [ "$root" != "$top" ] && [ -f "$top/composer.json" ]; then fallback=true; fi
workers=$((${LAZULI_MEMORY_MIB:-128} / mib_per_worker))
workers=${WEB_CONCURRENCY:-$((workers < 2 ? 2 : workers > max_workers ? max_workers : workers))}
run=$(mktemp -d)
trap 'rm -rf "$run"' EXIT
mkdir "$run/sessions"
: >"$run/empty"

cat >"$run/1.ini" <<'END'
display_errors = Off
display_startup_errors = Off
log_errors = On
error_reporting = E_ALL & ~E_DEPRECATED
expose_php = Off
zend.assertions = -1
zend.exception_ignore_args = On
register_argc_argv = Off
output_buffering = 4096
variables_order = EGPCS
request_order = GP
opcache.enable = On
opcache.max_accelerated_files = 30000
session.save_path = "${LAZULI_PHP_RUN}/sessions"
session.gc_probability = 1
auto_prepend_file = "${LAZULI_PHP_RUN}/request.php"
END
# mod_php itself reads no .user.ini.
[ ! -f "$root/.user.ini" ] || cp "$root/.user.ini" "$run/2.ini"
[ -z "$settings" ] || cp -- "$settings" "$run/3.ini"
cat >"$run/request.php" <<'END'
<?php
$_SERVER += $_ENV;
if (isset($_SERVER['HTTPS'])) {
    $_SERVER['REQUEST_SCHEME'] = 'https';
    $_SERVER['SERVER_PORT'] = $_SERVER['HTTP_X_FORWARDED_PORT'] ?? '443';
}
END
for name in mpm_prefork access_compat alias auth_basic authn_core authn_file authz_core authz_groupfile authz_host authz_user \
  autoindex deflate dir env expires filter headers mime negotiation remoteip reqtimeout rewrite setenvif; do
  echo "LoadModule ${name}_module $modules/mod_$name.so"
done >"$run/modules.conf"
case $version in 7.*) name=php7 ;; *) name=php ;; esac
echo "LoadModule ${name}_module $library" >>"$run/modules.conf"

export LAZULI_PHP_RUN="$run" LAZULI_PHP_ROOT="$root" LAZULI_PHP_WORKERS="$workers" PHP_INI_SCAN_DIR="$PHP_INI_SCAN_DIR:$run"
set -- "$apache" -d "$top" -f "$LAZULI_PHP/apache.conf" -D FOREGROUND
[ "$root" != "$top" ] || set -- "$@" -D SERVES_TOP
if $fallback && [ -f "$root/index.php" ] && [ ! -f "$root/.htaccess" ]; then set -- "$@" -D FALLBACK; fi
[ -z "$included" ] || set -- "$@" -c "Include \"$included\""

# All processes of the role get SIGTERM, at which Apache would drop its requests.
if env --block-signal=TERM true 2>/dev/null; then set -- env --block-signal=TERM "$@"; fi

# Apache does not serve as root. So it becomes another user who may still write root's files, or only seems to be one.
if [ "$(id -u)" = 0 ]; then
  other_user='setpriv --reuid 33 --regid 33 --clear-groups --securebits +no_setuid_fixup'
  other_user="$other_user --inh-caps +dac_override,+fowner --ambient-caps +dac_override,+fowner"
  $other_user true 2>/dev/null || other_user='unshare --user'
  $other_user true 2>/dev/null || fail "Apache cannot run as root, and there is no other user; the node needs subordinate ids"
  # shellcheck disable=SC2086
  set -- $other_user "$@"
fi

# Apache opens its log by a path, which a socket does not have.
mkfifo "$run/log"
(trap '' TERM && exec cat) <"$run/log" >&2 &
say "Apache serves PHP $version with up to $workers workers"
"$@" >"$run/log" 2>&1 &
server=$!
# SIGWINCH lets the requests end. Before its pid file exists Apache has none, and would ignore the signal.
trap 'trap "" TERM INT; if [ -s "$run/pid" ]; then kill -WINCH $server; else kill -KILL $server; fi 2>/dev/null || :' TERM INT
status=0
wait $server || status=$?
if kill -0 $server 2>/dev/null; then
  status=0
  wait $server || status=$?
fi
exit $status
