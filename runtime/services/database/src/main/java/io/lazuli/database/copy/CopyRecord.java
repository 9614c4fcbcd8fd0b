package io.lazuli.database.copy;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.StoredJson;
import io.lazuli.database.model.WalPosition;
import io.lazuli.kernel.files.ChecksummedText;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a copy has promised. It is synced before the copy acts on it.
 *
 * @param token the copy's identity as a voter. A copy that may have forgotten something takes a new one
 * @param marks one random word for each of its last starts. A disk that lacks the one which the supervisor knows is an older one
 * @param revision of the newest state that it has obeyed. It ignores older ones
 * @param epoch of that state
 * @param ledEpoch the last in which it was promoted. That happens once in an epoch
 * @param floor its log has reached this position. One that ends before it is damaged
 */
public record CopyRecord(
        Definition definition, String token, List<String> marks, long revision, long epoch, long ledEpoch, WalPosition floor) {

    /** Of a node's copies, within its data directory. Each has a directory in it, named by its database's id. */
    public static final String DIRECTORY = "databases";
    /** Within a copy's directory. */
    public static final String FILE = "copy";

    /** It is empty if the file is missing or damaged. */
    public static Optional<CopyRecord> read(Path directory) throws IOException {
        try {
            return ChecksummedText.unwrap(new String(Files.readAllBytes(directory.resolve(FILE)), StandardCharsets.UTF_8))
                    .map(text -> StoredJson.read(text, CopyRecord.class));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    public void write(Path directory) throws IOException {
        DurableFiles.createDirectories(directory);
        DurableFiles.replace(directory.resolve(FILE), ChecksummedText.wrap(StoredJson.write(this)));
    }
}
