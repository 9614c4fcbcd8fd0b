package io.lazuli.storage.store.salvage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All that has a right checksum in the directory of a RocksDB, read without RocksDB. That refuses a database for one missing
 * file, and its Java interface can neither repair one nor show the deletions in a file. Only the default column family is
 * read. No file changes, and none stays open.
 *
 * <p>Holds the write-ahead logs, the deleted ranges, two keys of each block, and while it reads one block of each file.
 */
public final class SalvagedDatabase {

    private static final Pattern NUMBERED = Pattern.compile("(MANIFEST-)?([0-9]{1,18})(\\.sst|\\.log)?");

    private final List<TableFile> tables = new ArrayList<>();
    private final List<Change> logged = new ArrayList<>();
    private final List<Change> deletedRanges = new ArrayList<>();
    private final List<KeyRange> lost = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private long listedBytes;

    private SalvagedDatabase() {}

    /** Of a database whose keys tell by themselves what is missing. Every file counts, so its MANIFEST is not needed. */
    public static SalvagedDatabase ofAllFiles(Path directory) throws IOException {
        SalvagedDatabase database = new SalvagedDatabase();
        numbered(directory, "", ".sst").values().forEach(file -> database.addTable(file, KeyRange.ALL));
        SortedMap<Long, Path> logs = numbered(directory, "", ".log");
        if (logs.isEmpty()) {
            database.remarks.add("its file *.log is missing");
        }
        logs.values().forEach(database::addLog);
        database.logged.sort(Change.ORDER);
        return database;
    }

    /** Of a database with one column family and no write-ahead log. Its MANIFEST tells the keys of files that are missing. */
    public static SalvagedDatabase ofListedFiles(Path directory) throws IOException {
        SalvagedDatabase database = new SalvagedDatabase();
        SortedMap<Long, Path> files = numbered(directory, "", ".sst");
        Map<Long, Manifest.Listed> listed = database.listed(directory);
        if (listed.isEmpty()) {
            database.remarks.add("its MANIFEST is damaged or missing; all files are read, but a missing one is not noticed");
            files.values().forEach(file -> database.addTable(file, KeyRange.ALL));
            return database;
        }
        new TreeMap<>(listed).forEach((number, one) -> {
            database.listedBytes += one.bytes();
            database.addTable(files.getOrDefault(number, directory.resolve("%06d.sst".formatted(number))), one.keys());
        });
        // A MANIFEST may have lost its end. A newer file that is not whole was being written, and nothing depends on it.
        for (Path file : files.tailMap(Collections.max(listed.keySet()) + 1).values()) {
            database.readTable(file).filter(table -> table.hasAllDeletedRanges() && table.lost(KeyRange.ALL).isEmpty())
                    .ifPresent(database::add);
        }
        return database;
    }

    /** None if the MANIFEST cannot be used. A newer one than CURRENT names has the same files, or is not whole. */
    private Map<Long, Manifest.Listed> listed(Path directory) {
        try {
            SortedMap<Long, Path> manifests = numbered(directory, "MANIFEST-", "");
            return manifests.isEmpty() ? Map.of()
                    : Manifest.read(manifests.lastEntry().getValue()).map(Manifest::files).orElse(Map.of());
        } catch (IOException e) {
            remarks.add(e.toString());
            return Map.of();
        }
    }

    private static SortedMap<Long, Path> numbered(Path directory, String prefix, String suffix) throws IOException {
        SortedMap<Long, Path> found = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.forEach(file -> {
                Matcher name = NUMBERED.matcher(file.getFileName().toString());
                if (name.matches() && name.group().equals(prefix + name.group(2) + suffix)) {
                    found.put(Long.valueOf(name.group(2)), file);
                }
            });
        }
        return found;
    }

    private void addTable(Path file, KeyRange keys) {
        Optional<TableFile> read = readTable(file);
        if (read.isEmpty()) {
            lost.add(keys);
        }
        read.filter(TableFile::isOfDefaultFamily).ifPresent(table -> {
            add(table);
            List<KeyRange> ofFile = table.hasAllDeletedRanges() ? table.lost(keys) : List.of(keys);
            if (lost.addAll(ofFile)) {
                remarks.add(file.getFileName() + " is damaged; sound blocks: " + table.parts().size());
            }
        });
    }

    private Optional<TableFile> readTable(Path file) {
        try {
            return Optional.of(TableFile.read(file));
        } catch (IOException e) {
            remarks.add(file.getFileName() + (Files.exists(file) ? " cannot be read: " + e : " is missing"));
            return Optional.empty();
        }
    }

    private void add(TableFile table) {
        tables.add(table);
        deletedRanges.addAll(table.deletedRanges());
    }

    private void addLog(Path file) {
        try {
            if (!WriteAheadLog.read(file,
                    change -> (change.type() == Change.DELETE_RANGE ? deletedRanges : logged).add(change))) {
                remarks.add(file.getFileName() + " is damaged or has a torn end");
            }
        } catch (IOException e) {
            remarks.add(file.getFileName() + " cannot be read: " + e);
        }
    }

    /** Where table files have lost changes. There a key may be missing, have an older value, or be back after its deletion. */
    public List<KeyRange> lost() {
        return KeyRange.union(lost);
    }

    /** About how much of the listed files is sound, 0 to 1. */
    public double soundShare() {
        long soundBytes = tables.stream().mapToLong(TableFile::soundBytes).sum();
        return lost.isEmpty() && !tables.isEmpty() ? 1 : soundBytes / (Math.max(listedBytes, soundBytes) + 1.0);
    }

    /** What is wrong with the files, for people. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** Tells each key that has a value, in order, with the newest one that is left. */
    public void scan(KeyRange keys, BiConsumer<byte[], byte[]> reader) throws IOException {
        PriorityQueue<Cursor> cursors = new PriorityQueue<>(Comparator.comparing(cursor -> cursor.change, Change.ORDER));
        new Cursor(null, List.of(), logged).advanceInto(cursors);
        for (TableFile table : tables) {
            new Cursor(table, table.parts().stream().filter(part -> Arrays.compareUnsigned(part.lastKey(), keys.from()) >= 0)
                    .toList(), List.of()).advanceInto(cursors);
        }
        PriorityQueue<Change> ahead = new PriorityQueue<>(Change.ORDER);
        ahead.addAll(deletedRanges);
        PriorityQueue<Change> begun = new PriorityQueue<>(Comparator.comparingLong(Change::sequence).reversed());
        byte[] former = null;
        while (!cursors.isEmpty() && Arrays.compareUnsigned(cursors.peek().change.key(), keys.to()) < 0) {
            Change change = cursors.peek().change;
            cursors.remove().advanceInto(cursors);
            while (!ahead.isEmpty() && Arrays.compareUnsigned(ahead.peek().key(), change.key()) <= 0) {
                begun.add(ahead.remove());
            }
            while (!begun.isEmpty() && Arrays.compareUnsigned(begun.peek().value(), change.key()) <= 0) {
                begun.remove();
            }
            boolean deleted = change.type() == Change.DELETE || (!begun.isEmpty() && begun.peek().sequence() > change.sequence());
            if (!deleted && !Arrays.equals(former, change.key()) && keys.contains(change.key())) {
                reader.accept(change.key(), change.value());
            }
            former = change.key();
        }
    }

    /** Goes through some changes that are in memory, then through parts of a file. */
    private static final class Cursor {

        private final TableFile table;
        private final Iterator<TableFile.Part> parts;
        private Iterator<Change> changes;
        private Change change;

        Cursor(TableFile table, List<TableFile.Part> parts, List<Change> changes) {
            this.table = table;
            this.parts = parts.iterator();
            this.changes = changes.iterator();
        }

        void advanceInto(PriorityQueue<Cursor> cursors) throws IOException {
            if (!changes.hasNext() && parts.hasNext()) {
                changes = table.changes(parts.next()).iterator();
            }
            if (changes.hasNext()) {
                change = changes.next();
                cursors.add(this);
            }
        }
    }
}
