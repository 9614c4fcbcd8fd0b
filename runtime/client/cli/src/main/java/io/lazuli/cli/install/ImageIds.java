package io.lazuli.cli.install;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.ids.SubordinateIds;
import io.lazuli.kernel.ids.UserNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The subordinate ids that a node runs container images with. */
final class ImageIds {

    private ImageIds() {}

    /** As root, gives the service's user a range unless it has one. A node runs without, so a failure is only a warning. */
    static Optional<String> arrange() {
        try {
            arrange(SubordinateIds.OF_USERS, Path.of("/etc/passwd"), idOfUser("-u"));
            arrange(SubordinateIds.OF_GROUPS, Path.of("/etc/group"), idOfUser("-g"));
            return Optional.empty();
        } catch (IOException | CliException e) {
            return Optional.of("the user " + NodeLayout.USER + " has got no subordinate ids, so container images cannot change"
                    + " their user: " + e.getMessage());
        }
    }

    private static void arrange(Path file, Path accounts, long own) throws IOException {
        SubordinateIds ids = SubordinateIds.read(file);
        if (ids.mapOf(NodeLayout.USER, idOfUser("-u"), own).subordinate().isEmpty()) {
            if (Files.notExists(file)) {
                SetupDirectory.replace(file, "", "rw-r--r--");
            }
            List<Long> inUse = Files.readAllLines(accounts, StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.matches("[^:]*:[^:]*:[0-9]{1,10}:.*"))
                    .map(line -> Long.valueOf(line.split(":", -1)[2])).toList();
            Programs.run("usermod", "--add-" + file.getFileName() + "s", ids.freeRange(inUse), NodeLayout.USER);
        }
    }

    private static long idOfUser(String option) throws IOException {
        return Long.parseLong(Programs.run("id", option, NodeLayout.USER));
    }

    /** Runs a program. If that fails, it is run again with all rights over the files of this user and of its images. */
    static void runOnAllFiles(String name, Object... arguments) throws IOException {
        try {
            Programs.run(name, arguments);
        } catch (CliException failure) {
            try (UserNamespace namespace = widestNamespace(failure)) {
                Programs.run("env", Stream.of(namespace.enter(), List.of(name), List.of(arguments))
                        .flatMap(List::stream).toArray());
            }
        }
    }

    private static UserNamespace widestNamespace(CliException failure) {
        try {
            return UserNamespace.withSubordinateIds();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        try {
            return UserNamespace.withOwnId();
        } catch (IOException e) {
            failure.addSuppressed(e);
            throw failure;
        }
    }
}
