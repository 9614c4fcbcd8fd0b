<?php
// What php.sh needs of Composer's files. The first argument names the task. It must run on PHP 7.4 too.

// The extensions that the official image can compile, with the packages of Debian that they need.
const EXTENSIONS = [
    'bcmath' => '', 'bz2' => 'libbz2-dev', 'calendar' => '', 'exif' => '', 'ftp' => 'libssl-dev',
    'gd' => 'libfreetype-dev libjpeg-dev libpng-dev libwebp-dev', 'gettext' => '', 'gmp' => 'libgmp-dev', 'intl' => 'libicu-dev',
    'ldap' => 'libldap2-dev', 'mysqli' => '', 'opcache' => '', 'pcntl' => '', 'pdo_mysql' => '', 'pdo_pgsql' => 'libpq-dev',
    'pgsql' => 'libpq-dev', 'shmop' => '', 'soap' => 'libxml2-dev', 'sockets' => '', 'sysvmsg' => '', 'sysvsem' => '',
    'sysvshm' => '', 'tidy' => 'libtidy-dev', 'xsl' => 'libxslt1-dev', 'zip' => 'libzip-dev',
];
const ALWAYS_WANTED = ['mysqli', 'opcache', 'pdo_mysql', 'pdo_pgsql', 'pgsql'];

/** Null for a file that is missing or broken, which Composer then reports. */
function readJson(string $file) {
    return is_file($file) ? json_decode(file_get_contents($file)) : null;
}

function writeJson(string $file, $content): void {
    file_put_contents($file, json_encode($content, JSON_PRETTY_PRINT | JSON_UNESCAPED_SLASHES | JSON_THROW_ON_ERROR));
}

function missingExtensions(): array {
    $wanted = ALWAYS_WANTED;
    foreach ([readJson('composer.json'), ...(readJson('composer.lock')->packages ?? [])] as $package) {
        $names = array_map('strtolower', array_keys((array) ($package->require ?? [])));
        $wanted = [...$wanted, ...preg_filter('/^ext-/', '', $names)];
    }
    return array_filter(array_intersect(array_keys(EXTENSIONS), $wanted),
        fn ($name) => !extension_loaded($name === 'opcache' ? 'Zend OPcache' : $name));
}

/** Such as `host:8443`. */
function authority(string $url): string {
    return explode('/', $url)[2];
}

/** The files are outside the application's folder, so the password is in no package. */
function configureMirror(string $mirror, array $login): void {
    $home = getenv('COMPOSER_HOME');
    is_dir($home) || mkdir($home, 0700, true);
    writeJson("$home/config.json", [
        'repositories' => ['packagist.org' => ['type' => 'composer', 'url' => $mirror]],
        'config' => ['secure-http' => strpos($mirror, 'http:') !== 0, 'notify-on-install' => false],
    ]);
    if ($login) {
        writeJson("$home/auth.json", ['http-basic' => [authority($mirror) => $login]]);
    }
}

function absolute(string $url, string $mirror): string {
    return $url[0] === '/' ? strstr($mirror, '//', true) . '//' . authority($mirror) . $url : $url;
}

function fetchJson(string $url, string $mirror, array $login) {
    $url = absolute($url, $mirror);
    $header = $login && authority($url) === authority($mirror) ? 'Authorization: Basic ' . base64_encode(join(':', $login)) : '';
    $context = stream_context_create(['http' => ['header' => $header, 'user_agent' => 'Composer/2']]);
    return json_decode((string) @file_get_contents($url, false, $context));
}

/** The mirror's address of exactly the locked commit, or null. */
function archiveInMirror(object $package, object $index, callable $fetch): ?string {
    foreach ($index->mirrors ?? [] as $entry) {
        if (isset($entry->{'dist-url'})) {
            return $entry->{'dist-url'};
        }
    }
    $listing = $index;
    if (isset($index->{'metadata-url'})) {
        $file = $package->name . (preg_match('/^dev-|-dev$/', $package->version) ? '~dev' : '');
        $listing = $fetch(str_replace('%package%', $file, $index->{'metadata-url'}));
    }
    foreach ($listing->packages->{$package->name} ?? [] as $version) {
        if (($version->dist->reference ?? '') === $package->dist->reference && $version->dist->type === $package->dist->type) {
            return $version->dist->url;
        }
    }
    return null;
}

/** Composer asks no repository for locked packages. It tries their `mirrors` first, and then their own address. */
function leadLockToMirror(string $mirror, array $login): void {
    $fetch = fn ($url) => fetchJson($url, $mirror, $login);
    $lock = readJson('composer.lock');
    $packages = array_filter($lock->packages ?? [], fn ($one) => !empty($one->dist->reference) && $one->dist->type !== 'path');
    if (!$packages) {
        return;
    }
    $index = $fetch($mirror . 'packages.json');
    $lacking = [];
    foreach ($packages as $package) {
        if (is_object($index) && $url = archiveInMirror($package, $index, $fetch)) {
            $package->dist->mirrors = [['url' => absolute($url, $mirror), 'preferred' => true]];
        } else {
            $lacking[] = $package->name;
        }
    }
    writeJson('composer.lock', $lock);
    if ($lacking) {
        echo 'lazuli: warning: the mirror ', is_object($index) ? 'lacks ' . join(', ', $lacking) : 'gives no packages.json',
            ", so Composer uses the addresses in composer.lock\n";
    }
}

$mirror = (string) getenv('LAZULI_MIRROR_COMPOSER');
$user = getenv('LAZULI_MIRROR_COMPOSER_USER');
$login = $user === false ? [] : ['username' => $user, 'password' => (string) getenv('LAZULI_MIRROR_COMPOSER_PASSWORD')];
switch ($argv[1]) {
    case 'configure-mirror':
        configureMirror($mirror, $login);
        break;
    case 'lead-lock-to-mirror':
        leadLockToMirror($mirror, $login);
        break;
    case 'missing-extensions':
        echo join(' ', missingExtensions());
        break;
    case 'packages-for':
        echo join(' ', array_unique(array_map(fn ($name) => EXTENSIONS[$name] ?? $name, array_slice($argv, 2))));
        break;
    case 'has-script':
        exit(isset(readJson($argv[2])->scripts->{$argv[3]}) ? 0 : 1);
}
