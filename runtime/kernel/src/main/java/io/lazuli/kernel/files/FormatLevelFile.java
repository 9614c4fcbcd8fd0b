package io.lazuli.kernel.files;

import io.lazuli.kernel.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The format level that a node's data directory has reached, for programs that look at it from outside. */
public final class FormatLevelFile {

    private FormatLevelFile() {}

    /** Why this version cannot open the directory; empty if it can. */
    public static Optional<String> refusal(Path data) throws IOException {
        Path file = data.resolve("format-level");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            int level = Integer.parseInt(Files.readString(file).strip());
            return FormatLevel.UNDERSTOOD.contains(level) ? Optional.empty() : Optional.of("the data in " + data
                    + " have format level " + level + ", and this version understands " + FormatLevel.UNDERSTOOD);
        } catch (NumberFormatException e) {
            throw new IOException(file + " holds no number", e);
        }
    }
}
