package io.lazuli.node.recover;

import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The master keys of all files that are left. Replicas may be older than a file, or newer.
 *
 * @param problems one line for each file that cannot be used
 */
record OldKeys(List<MasterKey> keys, List<String> problems) {

    /** @param named by the user; it must be sound */
    static OldKeys find(Optional<Path> named, List<Path> likely) {
        List<List<MasterKey>> files = new ArrayList<>();
        named.ifPresent(file -> files.add(required(file)));
        List<String> problems = new ArrayList<>();
        for (Path file : likely.stream().distinct().toList()) {
            try {
                files.add(MasterKeyFile.read(file));
            } catch (IOException e) {
                problems.add(e.getMessage());
            }
        }
        return new OldKeys(MasterKeyFile.merged(files), problems);
    }

    private static List<MasterKey> required(Path file) {
        try {
            List<MasterKey> keys = MasterKeyFile.read(file);
            if (keys.isEmpty()) {
                throw new RecoveryException("there is no file " + file);
            }
            return keys;
        } catch (IOException e) {
            throw new RecoveryException(e.getMessage());
        }
    }

    /** The lines of the report, for rows that are encrypted under the key with that id. */
    List<String> report(Optional<String> neededId) {
        List<String> lines = new ArrayList<>(problems);
        if (neededId.filter(id -> keys.stream().noneMatch(key -> key.id().equals(id))).isPresent()) {
            lines.add("THE MASTER KEY " + neededId.get() + " WAS NOT FOUND, so the cloud will not be ready.");
            lines.add("It can read no secrets and keys of accounts. Name its file with --master-key.");
        } else if (!keys.isEmpty()) {
            lines.add("The master key " + neededId.orElse(keys.getLast().id()) + " is carried over.");
        }
        return lines;
    }

    void write(Path node) throws IOException {
        if (!keys.isEmpty()) {
            MasterKeyFile.write(node.resolve(MasterKeyFile.NAME), keys);
        }
    }
}
