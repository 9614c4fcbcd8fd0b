package io.lazuli.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** A tool or right that a test {@link Needs}. Packages have their names in Debian. {@code .ci/run} installs them. */
public enum Prerequisite {

    BIRTH_TIMES("Keep temporary files on a file system with birth times, such as ext4, XFS or APFS.",
            "f=$(mktemp); born=$(stat -c %W \"$f\" || stat -f %B \"$f\"); rm \"$f\"; test \"$born\" -gt 0"),
    BUBBLEWRAP("Install the package bubblewrap, and allow user namespaces.", "bwrap --unshare-user --ro-bind / / true"),
    BUSYBOX("Install the package busybox-static.", "test -x /bin/busybox && ! ldd /bin/busybox"),
    CERTUTIL("Install the package libnss3-tools.", "command -v certutil"),
    /** Only a node's own attempt shows whether it may make cgroups, so a test also calls {@link #abort}. */
    CGROUPS("Run as root on Linux, or in a cgroup that is delegated to the user.", "test -d /sys/fs/cgroup"),
    CHROMIUM("Install the package chromium.", "command -v chromium || command -v chromium-browser"),
    CURL("Install the package curl.", "command -v curl"),
    DEBOOTSTRAP("Install the packages debootstrap and dpkg.", "command -v debootstrap && command -v dpkg-deb"),
    DJANGO("Install the packages python3-django and python3-psycopg2.", "/usr/bin/python3 -c 'import django, psycopg2'"),
    DNSMASQ("Install the package dnsmasq-base.", "command -v dnsmasq"),
    DOKUWIKI("Run on a Debian whose apt-get can download the package dokuwiki.", "apt-cache show dokuwiki"),
    DOTNET("Install the SDK of .NET with ASP.NET Core.", "dotnet --list-runtimes | grep AspNetCore"),
    FAKETIME("Install the package faketime.", "ls /usr/lib/*/faketime/libfaketimeMT.so.1"),
    GIT("Install the package git.", "command -v git"),
    GO("Install the packages golang-go and golang-github-gorilla-mux-dev.",
            "command -v go && test -d /usr/share/gocode/src/github.com/gorilla/mux"),
    GRADLE("Install Gradle 9.1 or newer.", "command -v gradle"),
    ROUTER("Install the packages iproute2, nftables and slirp4netns, and allow user namespaces and /dev/net/tun.",
            "PATH=$PATH:/usr/sbin; command -v slirp4netns && test -w /dev/net/tun"
                    + " && unshare -rn sh -c 'ip link && nft list tables'"),
    IMAGE_TOOLS("Install the packages buildah, skopeo and docker-registry.",
            "command -v buildah && command -v skopeo && command -v docker-registry"),
    LANDLOCK("Run on Linux 5.13 or newer with Landlock turned on, and install the package perl.",
            "test \"$(uname)\" = Linux && /usr/bin/perl -e 'exit(syscall(444, 0, 0, 1) < 1)'"),
    KEEPALIVED("Install the packages keepalived, haproxy, nftables and dnsmasq-base.",
            "PATH=$PATH:/usr/sbin; for tool in keepalived haproxy nft dnsmasq; do command -v $tool || exit; done"),
    LIBREOFFICE("Install the packages libreoffice-writer, libreoffice-calc, libreoffice-impress and fonts-dejavu-core.",
            "for part in swriter scalc simpress; do ls /usr/lib*/libreoffice/program/$part || exit; done"),
    LITMUS("Install the package litmus.", "command -v litmus"),
    LOOP_DEVICES("Run as root on a Linux with loop devices, and install the packages e2fsprogs and python3.",
            "command -v mkfs.ext4 && command -v python3 && unshare --mount true && test -w \"$(losetup --find)\""),
    MOUNTS("Run as root on Linux, to mount file systems.", "unshare --mount mount -t tmpfs tmpfs /tmp"),
    NAMESPACES("Run as root on Linux, to make namespaces, and install the package iproute2.",
            "unshare --net --pid --mount-proc --fork ip link"),
    NGHTTP2("Install the package nghttp2-client.", "command -v nghttp && command -v h2load"),
    NGINX("Install the package nginx-light.", "test -x /usr/sbin/nginx"),
    NODE_JS("Install the packages nodejs and npm.", "command -v node && command -v npm"),
    OPENSSL("Install the package openssl.", "command -v openssl"),
    OVERLAYS("Run as root on a Linux with the overlay file system.",
            "unshare --mount mount -t overlay -o lowerdir=/etc:/usr overlay /tmp"),
    OWN_NETWORK("Run in a network where nobody else is: sudo unshare --net sh -c 'ip link set lo up; mvn -o ...'",
            "unshare --net ip link && ! ip -oneline address | grep -v '^[0-9]*: lo '"),
    PEBBLE("Install the package pebble.", "command -v pebble"),
    PERL("Install the package perl.", "command -v perl"),
    PHP("Install the packages composer, libapache2-mod-php, php-intl, php-mysql, php-pgsql, php-laravel-framework, php-symfony"
            + " and unzip.", "ls /usr/lib/apache2/modules/libphp* /usr/share/php/Illuminate /usr/share/php/Symfony/Bundle"
                    + " && command -v composer && command -v unzip && php --re intl && php --re mysqli && php --re pgsql"),
    POSTGIS("Install the package postgresql-15-postgis-3.", "ls /usr/share/postgresql/*/extension/postgis.control"),
    POSTGRESQL("Install the package postgresql, of version 15 or newer.", postgres("(1[5-9]|[2-9][0-9])")),
    POSTGRESQL_15("Install the package postgresql-15.", postgres("15")),
    PRLIMIT("Install the package util-linux.", "command -v prlimit"),
    PYTHON("Install the package python3.", "command -v python3"),
    PYTHON_LIBRARIES("Install the packages python3-pip, -flask, -gunicorn, -whitenoise and -dj-database-url.",
            "/usr/bin/python3 -c 'import pip, flask, gunicorn, whitenoise, dj_database_url'"),
    RAILS("Install the packages bundler, puma, ruby-railties, -activerecord, -sprockets-rails, -pg and -sinatra.",
            "command -v bundle && ruby -e '%w[railties activerecord sprockets-rails pg puma sinatra].each { gem _1 }'"),
    RCLONE("Install the package rclone.", "command -v rclone"),
    REDIS("Install the package redis-server.", "command -v redis-server && command -v redis-cli"),
    RUNC("Install the package runc.", "PATH=$PATH:/usr/sbin; command -v runc"),
    RUST("Install the packages cargo-web and librust-tiny-http-dev.",
            "test -x /usr/bin/cargo && ls /usr/share/cargo/registry/tiny_http-*"),
    SS("Install the package iproute2.", "command -v ss"),
    SYSTEMD_ANALYZE("Install the package systemd.", "command -v systemd-analyze"),
    TMPFS_ATTRIBUTES("Run on Linux 6.6 or newer, whose tmpfs has extended attributes.", "(echo 6.6; uname -r) | sort -VC"),
    UIDMAP("Install the package uidmap.", "command -v newuidmap && command -v newgidmap"),
    USER_NAMESPACES("Allow user namespaces on Linux.", "unshare --user --map-root-user --mount true"),
    XZ("Install the package xz-utils.", "command -v xz");

    private static final long PROBE_TIMEOUT_SECONDS = 60;
    private static final Map<Prerequisite, Boolean> PRESENT = new ConcurrentHashMap<>();

    private final String remedy;
    private final String probe;

    /** @param probe a shell command that succeeds if nothing is missing */
    Prerequisite(String remedy, String probe) {
        this.remedy = remedy;
        this.probe = probe;
    }

    /** Looks where a node looks. */
    private static String postgres(String majorVersions) {
        String binDir = System.getProperty("lazuli.database.bin-dir", "");
        String servers = !binDir.isEmpty() ? "'" + binDir + "/postgres'" : "postgres /usr/lib/postgresql/*/bin/postgres"
                + " /usr/pgsql-*/bin/postgres /opt/homebrew/opt/postgresql*/bin/postgres /usr/local/opt/postgresql*/bin/postgres"
                + " /home/linuxbrew/.linuxbrew/opt/postgresql*/bin/postgres";
        return "for server in " + servers + "; do \"$server\" --version; done | grep -E '[(]PostgreSQL[)] " + majorVersions + "'";
    }

    /** What makes it present, as a sentence. */
    String remedy() {
        return remedy;
    }

    /**
     * For a test of which only a part needs this. If it is missing, that part is listed as skipped.
     *
     * @throws IllegalStateException if it is missing under {@code CI=true}
     */
    public boolean isMetFor(String part) {
        if (!isPresent()) {
            SkippedTests.OF_BUILD.add(caller() + ": " + part, this);
        }
        return isPresent();
    }

    /** As {@link #isMetFor}, but returns the remedy if it is missing. */
    public Optional<String> obstacleTo(String part) {
        return isMetFor(part) ? Optional.empty() : Optional.of(remedy);
    }

    /** For a test of which only some cases need this. If it is missing, the present case ends as {@link #abort} says. */
    public void assume() {
        if (!isPresent()) {
            abort();
        }
    }

    /** Ends the present case as skipped, or under {@code CI=true} as failed. */
    public void abort() {
        SkippedTests.OF_BUILD.add(caller() + ": some cases", this);
        Assumptions.abort(remedy);
    }

    boolean isPresent() {
        return PRESENT.computeIfAbsent(this, Prerequisite::runProbe);
    }

    private boolean runProbe() {
        try {
            Process process = new ProcessBuilder("sh", "-c", probe).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            if (!process.waitFor(PROBE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("this has not ended within " + PROBE_TIMEOUT_SECONDS + " s: " + probe);
            }
            return process.exitValue() == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for: " + probe, e);
        }
    }

    private static String caller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk(frames -> frames
                .map(StackWalker.StackFrame::getDeclaringClass).filter(type -> type != Prerequisite.class).findFirst()
                .map(SkippedTests::nameOf).orElseThrow());
    }
}
