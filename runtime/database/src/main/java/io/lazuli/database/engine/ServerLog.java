package io.lazuli.database.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The output of a copy's programs, in two files of bounded size. Any thread. */
final class ServerLog {

    static final long MAX_FILE_BYTES = 4L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ServerLog.class);

    private final Path file;
    private boolean failing;

    ServerLog(Path file) {
        this.file = file;
    }

    /** Drops a line that cannot be written, so that a full disk does not block the server. */
    synchronized void append(String line) {
        try {
            if (file.toFile().length() >= MAX_FILE_BYTES) {
                Files.move(file, file.resolveSibling(file.getFileName() + ".1"), StandardCopyOption.ATOMIC_MOVE);
            }
            if (!Files.exists(file)) {
                CopyFiles.createPrivateFile(file);
            }
            Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("cannot write {}: {}", file, e.toString());
            }
            failing = true;
        }
    }
}
