package io.lazuli.cli.install;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The profile in which systemd runs the node. The scripts of the Debian package have the same rules.
 *
 * @param directory of AppArmor's profiles
 * @param kernel the directory that exists while AppArmor is active
 */
record AppArmorProfile(Path directory, Path kernel) {

    static final AppArmorProfile SYSTEM =
            new AppArmorProfile(Path.of("/etc/apparmor.d"), Path.of("/sys/kernel/security/apparmor"));

    /** A profile without it was written by a person, and is never touched. */
    private static final String HEAD = "# Installed by Lazuli";

    /** AppArmor 3 gets none, because it cannot parse it. A node runs without, so a failure is only a warning. */
    Optional<String> install(Path distribution) {
        try {
            if (Files.exists(directory.resolve("abi/4.0")) && (!SetupDirectory.exists(file()) || isOwn())) {
                SetupDirectory.replace(file(), Files.readString(distribution.resolve("conf/lazuli.apparmor")), "rw-r--r--");
                tellKernel("--replace");
            }
            return Optional.empty();
        } catch (IOException | CliException e) {
            return Optional.of("AppArmor has not taken the profile " + file() + ", so images may fail: " + e.getMessage());
        }
    }

    void remove() throws IOException {
        if (isOwn()) {
            if (isLoaded()) {
                tellKernel("--remove");
            }
            Files.delete(file());
        }
    }

    private Path file() {
        return directory.resolve("lazuli");
    }

    private boolean isOwn() throws IOException {
        return Files.isRegularFile(file()) && Files.readString(file(), StandardCharsets.ISO_8859_1).startsWith(HEAD);
    }

    /** Root of a container may be unable to read the list, and then cannot change it either. */
    private boolean isLoaded() throws IOException {
        return Programs.succeeds("grep", "-q", "^lazuli (", kernel.resolve("profiles"));
    }

    private void tellKernel(String option) throws IOException {
        if (Files.isDirectory(kernel)) {
            Programs.run("apparmor_parser", "--skip-cache", option, file());
        }
    }
}
