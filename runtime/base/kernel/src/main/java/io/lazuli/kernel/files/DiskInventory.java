package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a data directory remembers of its node's further disks. Its text is {@code 1 CLOUD NODE (DISK PATH)*}.
 *
 * @param paths the disks that may hold chunks, by their ids
 */
public record DiskInventory(UUID cloudId, UUID nodeId, Map<UUID, String> paths) {

    public static final String FILE = "disk-inventory";
    private static final String FORM = "1";

    public DiskInventory {
        paths = Map.copyOf(paths);
    }

    /** The result is empty if the file is missing or damaged. */
    public static Optional<DiskInventory> read(Path dataDirectory) throws IOException {
        return CheckedLine.read(dataDirectory.resolve(FILE)).flatMap(DiskInventory::parse);
    }

    public void write(Path dataDirectory) throws IOException {
        CheckedLine.write(dataDirectory.resolve(FILE), text());
    }

    String text() {
        List<Object> words = new ArrayList<>(List.of(FORM, cloudId, nodeId));
        paths.forEach((disk, path) -> words.addAll(List.of(disk, path)));
        return EncodedWords.join(words);
    }

    static Optional<DiskInventory> parse(String text) {
        try {
            List<String> words = EncodedWords.split(text);
            if (!words.getFirst().equals(FORM) || words.size() < 3 || words.size() % 2 == 0) {
                return Optional.empty();
            }
            Map<UUID, String> paths = new HashMap<>();
            for (int i = 3; i < words.size(); i += 2) {
                paths.put(UUID.fromString(words.get(i)), words.get(i + 1));
            }
            return Optional.of(new DiskInventory(UUID.fromString(words.get(1)), UUID.fromString(words.get(2)), paths));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
