package io.lazuli.kernel.files;

import io.lazuli.kernel.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The format level that a node's data directory has reached, for programs that look at it from outside. */
public final class FormatLevelFile {

    private FormatLevelFile() {}

    /** What to say of a file that holds no level and has no sound copy. */
    public static String damage(Path file) {
        return file + " is damaged and holds no number: delete it, and start the version of Lazuli that ran here last, "
                + "which learns the level from the cloud";
    }

    /** Why this version cannot open the directory; empty if it can. */
    public static Optional<String> refusal(Path data) throws IOException {
        return read(data).filter(level -> !FormatLevel.UNDERSTOOD.contains(level)).map(level -> "the data in " + data
                + " have format level " + level + ", and this version understands " + FormatLevel.UNDERSTOOD);
    }

    /** Empty if the directory names no level. It fails if the file is damaged. */
    public static Optional<Integer> read(Path data) throws IOException {
        Path file = data.resolve("format-level");
        try {
            return MirroredFile.read(file).text().map(Integer::valueOf);
        } catch (NumberFormatException e) {
            throw new IOException(damage(file), e);
        }
    }
}
