package io.lazuli.sync;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Finds files that a program has open. Only Linux tells that, and only about the programs of the same user. */
final class OpenFiles {

    private static final System.Logger LOG = System.getLogger(OpenFiles.class.getName());

    private OpenFiles() {}

    static Set<Path> in(Path folder) {
        Set<Path> open = new HashSet<>();
        each(Path.of("/proc"), "[0-9]*", process -> each(process.resolve("fd"), "*", descriptor -> {
            Path target = Files.readSymbolicLink(descriptor);
            if (target.startsWith(folder)) {
                open.add(target);
            }
        }));
        return open;
    }

    private interface Visitor {
        void visit(Path entry) throws IOException;
    }

    private static void each(Path folder, String glob, Visitor visitor) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, glob)) {
            for (Path entry : entries) {
                try {
                    visitor.visit(entry);
                } catch (IOException closed) {
                    LOG.log(System.Logger.Level.TRACE, "cannot read " + entry, closed);
                }
            }
        } catch (IOException | DirectoryIteratorException foreign) {
            LOG.log(System.Logger.Level.TRACE, "cannot list " + folder, foreign);
        }
    }
}
