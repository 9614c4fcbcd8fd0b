package io.lazuli.storage.store.recovery;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.raft.LogMark;
import io.lazuli.storage.store.raft.MarkFile;
import io.lazuli.storage.store.raft.SalvagedLog;
import io.lazuli.storage.store.raft.SalvagedLog.Stretch;
import io.lazuli.storage.store.raft.StoredLog.Position;
import io.lazuli.storage.store.raft.StoredSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is left of a replica in the directory of a store that does not run. Finding out reads all its rows and its log, and
 * changes no file. No damage to a file makes it fail.
 *
 * @param rows its own, and those of its snapshot if they may be better
 * @param entries the sound ones of its log
 * @param last its newest entry, in the log or in the rows. The term of the latter may be too low
 * @param committed up to this index its entries are known to be committed
 * @param synced what its mark says that the log had; index 0 without a mark
 * @param voters how many the group had; 0 if that is not known
 * @param written when the log's files were last changed
 * @param remarks what is wrong with it, for people
 */
public record SurvivingReplica(
        int group, Path directory, List<SurvivingRows> rows, List<Stretch> entries, Position last, long committed,
        Position synced, int voters, Optional<Instant> written, List<String> remarks) {

    private static final Pattern DIRECTORY = Pattern.compile("(group|outdated|damaged|diverged)-([0-9]{1,2})(-[0-9]{1,18})?");
    private static final String SNAPSHOT = "snapshot_";
    private static final Position NOTHING = new Position(0, 0);
    private static final int MAX_REASON_CHARS = 500;

    public SurvivingReplica {
        rows = List.copyOf(rows);
        entries = List.copyOf(entries);
        remarks = List.copyOf(remarks);
    }

    /** All in a store's directory. Those that were set aside are among them: an old state is better than none. */
    public static List<SurvivingReplica> in(Path store) throws IOException {
        List<SurvivingReplica> found = new ArrayList<>();
        for (Path directory : Files.isDirectory(store) ? DurableFiles.list(store).stream().sorted().toList() : List.<Path>of()) {
            Matcher name = DIRECTORY.matcher(directory.getFileName().toString());
            if (name.matches() && name.group(1).equals("diverged") == (name.group(3) != null)) {
                found.add(new Survey(directory).replica(Integer.parseInt(name.group(2)), name.group(1)));
            }
        }
        return found;
    }

    /** The N of {@code diverged-K-N}. Such a replica has committed entries that contradict those of its group. */
    public Optional<Long> divergence() {
        Matcher name = DIRECTORY.matcher(directory.getFileName().toString());
        return Optional.ofNullable(name.matches() ? name.group(3) : null).map(number -> Long.valueOf(number.substring(1)));
    }

    /** Reads one replica, and gathers what is wrong with it. */
    private static final class Survey {

        private interface Reading<T> {
            Optional<T> read() throws IOException;
        }

        private final Path directory;
        private final Path raft;
        private final List<String> remarks = new ArrayList<>();

        Survey(Path directory) {
            this.directory = directory;
            this.raft = directory.resolve("raft");
        }

        SurvivingReplica replica(int group, String standing) {
            if (!standing.equals("group")) {
                remarks.add("was set aside as " + standing + attempt("the reason", this::reason).orElse(""));
            }
            Optional<LogMark> mark = attempt("its mark", () -> MarkFile.read(raft));
            long markedCommitted = mark.map(found -> found.committed().index()).orElse(0L);
            Optional<Path> snapshot = attempt("its snapshot", this::newestSnapshot);
            long snapshotIndex = snapshot.map(Survey::indexOf).orElse(0L);
            // Before format 8 a description has no checksum. The name of its directory tells the index, too.
            Optional<StoredSnapshot> described = attempt("the description of its snapshot", () -> StoredSnapshot.read(raft))
                    .filter(found -> found.position().index() == snapshotIndex);
            long snapshotTerm = described.map(found -> found.position().term()).orElse(0L);
            long snapshotApplied = described.map(StoredSnapshot::appliedIndex).filter(index -> index <= snapshotIndex).orElse(0L);
            List<SurvivingRows> rows = rows(snapshot, snapshotIndex, snapshotApplied);
            long rowsIndex = rows.stream().mapToLong(SurvivingRows::index).max().orElse(0);
            long committed = Math.max(rowsIndex, markedCommitted);

            SalvagedLog.Outline log = attempt("its log", this::outline).orElse(new SalvagedLog.Outline(List.of(), 0));
            // A lower term behind the snapshot is of a log that a snapshot from the leader has overtaken.
            boolean overtaken = committed <= snapshotIndex
                    && log.stretches().stream().anyMatch(one -> one.last() >= snapshotIndex && one.term() < snapshotTerm);
            List<Stretch> entries = overtaken ? List.of() : log.stretches();
            Position last = entries.isEmpty() ? NOTHING : new Position(entries.getLast().term(), entries.getLast().last());
            if (last.index() < rowsIndex) {
                last = new Position(Math.max(last.term(), snapshotTerm), rowsIndex);
            }
            return new SurvivingReplica(group, directory, rows, entries, last, committed,
                    mark.map(LogMark::synced).orElse(NOTHING),
                    log.voters() > 0 ? log.voters() : described.map(StoredSnapshot::voters).orElse(0),
                    attempt("the date of its log", this::lastChange), remarks);
        }

        /** The libraries and parsers answer damage with unchecked exceptions, too. */
        private <T> Optional<T> attempt(String noun, Reading<T> reading) {
            try {
                return reading.read();
            } catch (IOException | RuntimeException e) {
                remarks.add(noun + " cannot be read: " + e);
                return Optional.empty();
            }
        }

        private Optional<String> reason() throws IOException {
            Path file = directory.resolve("reason");
            String text = Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip() : "";
            return text.isEmpty() ? Optional.empty()
                    : Optional.of(": " + text.substring(0, Math.min(text.length(), MAX_REASON_CHARS)).replace('\n', ' '));
        }

        private Optional<Path> newestSnapshot() throws IOException {
            return named(raft.resolve("snapshot"), SNAPSHOT + "[0-9]{1,18}").stream()
                    .max(Comparator.comparingLong(Survey::indexOf));
        }

        private static long indexOf(Path snapshot) {
            return Long.parseLong(snapshot.getFileName().toString().substring(SNAPSHOT.length()));
        }

        /** Each generation is a state of the group or a damaged one, so {@code rows/current} is not needed. */
        private List<SurvivingRows> rows(Optional<Path> snapshot, long snapshotIndex, long snapshotApplied) {
            List<SurvivingRows> rows = new ArrayList<>();
            List<Path> generations =
                    attempt("its rows", () -> Optional.of(named(directory.resolve("rows"), "rows-[0-9]+"))).orElse(List.of());
            if (generations.isEmpty()) {
                remarks.add("its rows are missing");
            }
            for (Path generation : generations) {
                attempt("its rows", () -> SurvivingRows.read(generation, snapshotIndex, "its rows", remarks))
                        .ifPresent(rows::add);
            }
            if (snapshot.isPresent() && rows.stream().noneMatch(own -> own.sound() && own.index() >= snapshotIndex)) {
                Path state = snapshot.get().resolve("state");
                // A state that is older than its description says has lost the end of its MANIFEST.
                attempt("its snapshot", () -> SurvivingRows.read(state, snapshotIndex, "its snapshot", remarks))
                        .ifPresent(found -> rows.add(found.index() < snapshotApplied ? found : found.asOf(snapshotIndex)));
            }
            return rows;
        }

        private Optional<SalvagedLog.Outline> outline() throws IOException {
            SalvagedLog log = SalvagedLog.open(raft);
            log.remarks().forEach(remark -> remarks.add("its log: " + remark));
            return Optional.of(log.outline());
        }

        private Optional<Instant> lastChange() throws IOException {
            List<Instant> times = new ArrayList<>();
            for (Path file : named(raft.resolve("log"), ".*\\.log")) {
                times.add(Files.getLastModifiedTime(file).toInstant());
            }
            return times.stream().max(Comparator.naturalOrder());
        }

        private static List<Path> named(Path parent, String pattern) throws IOException {
            return !Files.isDirectory(parent) ? List.of()
                    : DurableFiles.list(parent).stream().filter(one -> one.getFileName().toString().matches(pattern)).toList();
        }
    }
}
