package io.lazuli.storage.store.salvage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The sound blocks of a file {@code *.sst}. Blocks of changes come first, in the order of their keys. Behind them are filters
 * and indexes, which are not needed, then the deleted ranges and the properties. Holds two keys of each block.
 */
final class TableFile {

    private static final String DATA_BYTES = "rocksdb.data.size";
    private static final String DELETED_RANGES = "rocksdb.num.range-deletions";
    private static final String FAMILY = "rocksdb.column.family.id";

    /** A sound block of changes. */
    record Part(Block block, byte[] firstKey, byte[] lastKey) {}

    private final Path file;
    private final List<Part> parts = new ArrayList<>();
    private final List<Change> deletedRanges = new ArrayList<>();
    /** Empty if their block is lost. */
    private final Map<String, Long> properties = new HashMap<>();

    private TableFile(Path file) {
        this.file = file;
    }

    static TableFile read(Path file) throws IOException {
        TableFile table = new TableFile(file);
        ByteBuffer bytes = Bytes.ofFile(file);
        for (Block block : soundBlocks(bytes)) {
            table.take(block, Block.entries(Bytes.slice(bytes, block.offset(), block.bytes())));
        }
        table.parts.removeIf(part -> part.block.offset() >= table.properties.getOrDefault(DATA_BYTES, Long.MAX_VALUE));
        return table;
    }

    /** A damaged block has a salt of its own. The file's is in the footer, too, but that may be lost. */
    private static List<Block> soundBlocks(ByteBuffer bytes) {
        List<Block> found = new ArrayList<>();
        Set<Integer> salts = new HashSet<>(Set.of(0));
        int at = 0;
        while (at < bytes.limit()) {
            Optional<Block> block = Block.at(bytes, at);
            block.ifPresent(found::add);
            // Bytes of an index can have the form of a block by chance. To leap over those would hide the sound block behind.
            at = block.filter(one -> !salts.add(one.salt()) || one.offset() == 0).map(Block::end).orElse(at + 1);
        }
        Map<Integer, List<Block>> bySalt = found.stream().collect(Collectors.groupingBy(Block::salt));
        return bySalt.getOrDefault(0, bySalt.values().stream().filter(same -> same.size() > 1)
                .reduce((one, other) -> one.size() < other.size() ? other : one).orElse(List.of()));
    }

    private void take(Block block, List<Block.Entry> entries) {
        List<Change> changes = changes(entries);
        if (changes.isEmpty()) {
            return;
        }
        if (changes.stream().allMatch(change -> change.type() == Change.PUT || change.type() == Change.DELETE)) {
            if (parts.isEmpty() || Arrays.compareUnsigned(parts.getLast().lastKey, changes.getFirst().key()) <= 0) {
                parts.add(new Part(block, changes.getFirst().key(), changes.getLast().key()));
            }
        } else if (changes.stream().allMatch(change -> change.type() == Change.DELETE_RANGE)) {
            deletedRanges.addAll(changes);
        } else {
            for (Block.Entry entry : entries) {
                String name = new String(entry.key(), StandardCharsets.ISO_8859_1);
                if (List.of(DATA_BYTES, DELETED_RANGES, FAMILY).contains(name)) {
                    properties.put(name, Bytes.varint(ByteBuffer.wrap(entry.value())));
                }
            }
        }
    }

    private static List<Change> changes(List<Block.Entry> entries) {
        return entries.stream().map(entry -> Change.of(entry.key(), entry.value())).toList();
    }

    /** True, too, if it does not tell. */
    boolean isOfDefaultFamily() {
        return properties.getOrDefault(FAMILY, 0L) == 0;
    }

    List<Part> parts() {
        return parts;
    }

    List<Change> deletedRanges() {
        return deletedRanges;
    }

    long soundBytes() {
        return parts.stream().mapToLong(part -> part.block.bytes()).sum();
    }

    /** Whether it is known that no deletion of a range is lost. */
    boolean hasAllDeletedRanges() {
        return !deletedRanges.isEmpty() || properties.getOrDefault(DELETED_RANGES, 1L) == 0;
    }

    /** The keys whose puts and deletions may have been in damaged blocks. @param keys has all of this file */
    List<KeyRange> lost(KeyRange keys) {
        List<KeyRange> lost = new ArrayList<>();
        byte[] from = keys.from();
        int end = 0;
        for (Part part : parts) {
            if (part.block.offset() != end) {
                // The lost block may have ended with a newer change of the next one's first key.
                lost.add(new KeyRange(from, KeyRange.behind(part.firstKey)));
            }
            from = KeyRange.behind(part.lastKey);
            end = part.block.end();
        }
        if (end != properties.getOrDefault(DATA_BYTES, -1L)) {
            new KeyRange(from, keys.to()).within(keys).ifPresent(lost::add);
        }
        return lost;
    }

    /** Reads the block again. */
    List<Change> changes(Part part) throws IOException {
        ByteBuffer stored = Bytes.littleEndian(new byte[part.block.bytes()]);
        try (FileChannel channel = FileChannel.open(file)) {
            Bytes.read(channel, part.block.offset(), stored);
        }
        int salt = part.block.salt() == 0 ? 0 : part.block.salt() ^ part.block.offset();
        if (!Block.at(stored, 0).equals(Optional.of(new Block(0, part.block.bytes(), salt)))) {
            throw new IOException(file + " reads differently the second time");
        }
        return changes(Block.entries(stored.rewind()));
    }
}
