package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.file.Path;

/** A file does not hold what was written to it, or is gone. Trying again does not help. */
public final class DamagedFileException extends IOException {

    /**
     * @param file or the directory, if the file is not known
     * @param problem a clause, for example {@code it is missing}
     */
    public DamagedFileException(Path file, String problem) {
        super(file + " is damaged: " + problem);
    }
}
