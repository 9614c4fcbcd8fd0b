package io.lazuli.cli.install;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * What root makes for a node: its user, its directories, a program that it cannot change, and its unit. The Debian package has
 * brought all of these. Each step can be repeated.
 *
 * @param distribution from which this command runs
 */
record SystemInstallation(Path distribution) {

    static final String UNIT = "lazuli.service";
    static final Path CACHE = Path.of("/var/cache/lazuli");

    private static final Path PACKAGE = Path.of("/usr/lib/lazuli");
    private static final Path PACKAGE_LAUNCHER = Path.of("/usr/bin/lazuli");
    private static final Path PACKAGE_CERTIFICATES = Path.of("/etc/ssl/lazuli");
    private static final Path REPLACED_CERTIFICATES = Path.of("/etc/ssl/lazuli.replaced");
    private static final Path COPY = Path.of("/opt/lazuli");
    /** A copy without this file was made by a person, and is never replaced. */
    private static final String COPY_MARK = "installed";
    private static final Path LINK = Path.of("/usr/local/bin/lazuli");
    private static final Path UNIT_FILE = Path.of("/etc/systemd/system", UNIT);
    private static final String UNIT_HEAD =
            "# Written by 'lazuli init' or 'lazuli join'. Change it with 'systemctl edit lazuli'.\n";

    private static boolean isPackaged() {
        return Files.exists(PACKAGE.resolve("managed"));
    }

    static Path launcher() {
        return isPackaged() ? PACKAGE_LAUNCHER : COPY.resolve("bin/lazuli");
    }

    static boolean hasUnit() {
        return isPackaged() || Files.exists(UNIT_FILE);
    }

    /** It changes nothing. */
    void check() throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new CliException("a service is installed only on Linux; run this command without sudo");
        }
        List.of("getent", "groupadd", "useradd", "install", "find").forEach(Programs::require);
        if (isPackaged()) {
            if (!Files.isSameFile(distribution, PACKAGE)) {
                throw new CliException("the Debian package is installed; run " + PACKAGE_LAUNCHER + ", or remove the package");
            }
        } else if (SetupDirectory.exists(UNIT_FILE) && !hasOwnUnit()) {
            throw new CliException(UNIT_FILE + " exists, and may run a node. If it does not, move it away");
        } else if (runsFromCopy() && !isRootsAlone(COPY.toRealPath())) {
            throw new CliException(COPY + " must be readable for all, and writable only for root; run 'chown -R root: " + COPY
                    + "' and 'chmod -R go=rX " + COPY + "'");
        } else if (!runsFromCopy() && SetupDirectory.exists(COPY) && Files.notExists(COPY.resolve(COPY_MARK))) {
            throw new CliException(COPY + " exists; move it away, or run " + launcher());
        } else if (SetupDirectory.exists(LINK) && !Files.isSymbolicLink(LINK)) {
            throw new CliException(LINK + " exists and is no link; move it away");
        }
    }

    void install() throws IOException {
        String user = NodeLayout.USER;
        if (!Programs.succeeds("getent", "group", user)) {
            Programs.run("groupadd", "--system", user);
        }
        if (!Programs.succeeds("getent", "passwd", user)) {
            Programs.run("useradd", "--system", "--gid", user, "--home-dir", NodeLayout.SYSTEM.data(), "--no-create-home",
                    "--shell", "/usr/sbin/nologin", user);
        }
        Programs.run("install", "-d", "-o", user, "-g", user, "-m", "700", NodeLayout.SYSTEM.data());
        Programs.run("install", "-d", "-o", user, "-g", user, "-m", "750", CACHE);
        // The node notes here which disk has its data. The sticky bit keeps it from replacing root's files.
        Programs.run("install", "-d", "-o", "root", "-g", user, "-m", "1770", NodeLayout.SYSTEM.home());
        if (isPackaged()) {
            moveCertificates(PACKAGE_CERTIFICATES, REPLACED_CERTIFICATES);
            return;
        }
        for (Path directory : List.of(COPY.getParent(), LINK.getParent(), UNIT_FILE.getParent())) {
            if (Files.notExists(directory)) {
                Programs.run("install", "-d", directory);
            }
        }
        if (!runsFromCopy()) {
            copyDistribution();
        }
        provideJdk();
        Programs.run("ln", "-s", "-f", "-n", launcher(), LINK);
        // The secure_path of sudo lacks /usr/local/bin on RHEL. Some systems have a read-only /usr.
        if (!SetupDirectory.exists(PACKAGE_LAUNCHER) && Files.isWritable(PACKAGE_LAUNCHER.getParent())) {
            Files.createSymbolicLink(PACKAGE_LAUNCHER, launcher());
        }
        SetupDirectory.replace(UNIT_FILE, UNIT_HEAD + Files.readString(COPY.resolve("conf").resolve(UNIT))
                .replace(PACKAGE_LAUNCHER.toString(), launcher().toString())
                .replace("/usr/share/doc/lazuli/manual", COPY + "/runtime/docs"), "rw-r--r--");
    }

    /** The program stays for the next command. The user stays because it may own data elsewhere. */
    void uninstall() throws IOException {
        moveCertificates(REPLACED_CERTIFICATES, PACKAGE_CERTIFICATES);
        if (hasOwnUnit()) {
            AppArmorProfile.SYSTEM.remove();
            Programs.run("rm", "-rf", CACHE, UNIT_FILE.resolveSibling("multi-user.target.wants").resolve(UNIT), UNIT_FILE);
        }
    }

    /** {@code mv} also moves a directory of a container's image, which cannot be renamed. */
    private static void moveCertificates(Path from, Path to) throws IOException {
        if (SetupDirectory.exists(from) && !SetupDirectory.exists(to)) {
            Programs.run("mv", "-T", from, to);
        }
    }

    private static boolean hasOwnUnit() throws IOException {
        return Files.isRegularFile(UNIT_FILE) && Files.readString(UNIT_FILE).startsWith(UNIT_HEAD);
    }

    private boolean runsFromCopy() throws IOException {
        return Files.exists(COPY) && Files.isSameFile(distribution, COPY);
    }

    private void copyDistribution() throws IOException {
        Path fresh = COPY.resolveSibling("lazuli.new");
        Path former = COPY.resolveSibling("lazuli.replaced");
        Programs.run("rm", "-rf", fresh, former);
        copy(distribution, fresh);
        SetupDirectory.replace(fresh.resolve(COPY_MARK), "", "rw-r--r--");
        if (SetupDirectory.exists(COPY)) {
            Programs.run("mv", "-T", COPY, former);
        }
        SetupDirectory.move(fresh, COPY);
        DurableFiles.deleteTree(former);
    }

    /** The launcher prefers the distribution's {@code jdk}. A JDK of the system is linked, so that it gets its updates. */
    private static void provideJdk() throws IOException {
        Path own = COPY.resolve("jdk");
        if (Files.exists(own)) {
            return;
        }
        Path fresh = COPY.resolve("jdk.new");
        Programs.run("rm", "-rf", own, fresh);
        Path running = Path.of(System.getProperty("java.home")).toRealPath();
        if (running.startsWith("/usr") && isRootsAlone(running)) {
            Files.createSymbolicLink(fresh, running);
        } else {
            copy(running, fresh);
        }
        SetupDirectory.move(fresh, own);
    }

    /** The copy has no links, which could lead to files of other users. Archives for fast starts fit only their first place. */
    private static void copy(Path from, Path to) throws IOException {
        DurableFiles.createPrivateDirectory(to);
        try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            Path archives = from.resolve("archives");
            for (Path file : files.skip(1).filter(one -> Files.exists(one) && !one.startsWith(archives)).toList()) {
                Path copy = Files.copy(file, to.resolve(from.relativize(file)));
                Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
                Files.setPosixFilePermissions(copy,
                        PosixFilePermissions.fromString(Files.isExecutable(file) ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
        Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rwxr-xr-x"));
        Programs.run("sync", "-f", to);
    }

    /** Whether all users can read the tree, and only root can change it. */
    private static boolean isRootsAlone(Path tree) throws IOException {
        return Programs.run("find", tree, "!", "-type", "l", "(", "!", "-uid", 0, "-o", "-perm", "/022", "-o", "!", "-perm",
                "-004", "!", "-path", tree + "/archives*", ")", "-print", "-quit").isEmpty();
    }
}
