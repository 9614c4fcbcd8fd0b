package io.lazuli.cli.local;

import io.lazuli.kernel.files.FormatLevelFile;
import io.lazuli.kernel.files.VersionDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Copies the version that {@code lazuli upgrade} has brought to the nodes of this machine that lack it, such as empty ones. */
final class LocalVersions {

    private LocalVersions() {}

    /**
     * @param starting the nodes that are about to start
     * @return a warning for each node whose copy has failed
     */
    static List<String> provide(List<LocalNode> all, List<LocalNode> starting) {
        List<Path> sources = all.stream().flatMap(node -> dataOf(node).stream()).toList();
        List<String> warnings = new ArrayList<>();
        for (LocalNode node : starting) {
            Optional<Path> data = dataOf(node);
            if (data.isPresent()) {
                provide(data.get(), sources).ifPresent(
                        failure -> warnings.add(node.id() + " did not get the version of the other nodes: " + failure));
            }
        }
        return warnings;
    }

    /** Tries one data directory after the other. Returns the last failure, unless a copy has succeeded. */
    static Optional<String> provide(Path data, List<Path> sources) {
        Optional<String> failure = Optional.empty();
        for (Path source : sources) {
            try {
                if (!source.equals(data) && needsVersionOf(data, source)) {
                    VersionDirectory.of(data).copyFrom(VersionDirectory.of(source));
                    return Optional.empty();
                }
            } catch (IOException e) {
                failure = Optional.of(e.toString());
            }
        }
        return failure;
    }

    /**
     * As long as the installed version understands the cloud's format level, a node that has run keeps it. So does an empty node
     * during an open upgrade, because a rollback might leave that node out.
     */
    private static boolean needsVersionOf(Path data, Path source) throws IOException {
        VersionDirectory theirs = VersionDirectory.of(source);
        if (!theirs.selectsUpgrade() || VersionDirectory.of(data).selectsUpgrade()) {
            return false;
        }
        return FormatLevelFile.refusal(source).isPresent() || (Files.notExists(data.resolve("node.id")) && !theirs.hasPrevious());
    }

    private static Optional<Path> dataOf(LocalNode node) {
        try {
            return Optional.of(node.dataDirectory());
        } catch (IOException toldByTheNode) {
            return Optional.empty();
        }
    }
}
