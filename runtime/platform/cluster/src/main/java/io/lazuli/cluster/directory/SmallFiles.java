package io.lazuli.cluster.directory;

import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.service.NodeStartException;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and mends the small files of a node's directory that have a copy. */
final class SmallFiles {

    private static final Logger LOG = LoggerFactory.getLogger(SmallFiles.class);

    private SmallFiles() {}

    /** @throws NodeStartException if the disk refuses */
    static MirroredFile read(Path file) {
        try {
            return MirroredFile.read(file);
        } catch (IOException e) {
            throw new NodeStartException("cannot read " + file + " or its copy (" + e
                    + "): look after its permissions and the disk");
        }
    }

    /** Makes the file and its copy hold what was accepted. A node starts without that, because its disk may be full. */
    static void mend(MirroredFile found, String text) {
        if (found.holds(text)) {
            return;
        }
        try {
            MirroredFile.write(found.file(), text);
            if (found.isDamaged() && found.copied().orElseThrow().equals(text)) {
                warn(found.file() + " was damaged or missing, and was made again from " + MirroredFile.copyOf(found.file())
                        + "; look after this disk");
            }
        } catch (IOException e) {
            LOG.warn("{} and its copy differ and cannot be written; the next start tries again", found.file(), e);
        }
    }

    /** In the log, and on standard error in the form that {@code lazuli up} passes on. */
    static void warn(String text) {
        LOG.warn("{}", text);
        System.err.println("lazuli node: warning: " + text);
    }
}
