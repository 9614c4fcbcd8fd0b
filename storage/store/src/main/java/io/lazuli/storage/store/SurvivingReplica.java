package io.lazuli.storage.store;

import io.lazuli.storage.store.raft.StoredLog;
import io.lazuli.storage.store.raft.StoredLog.Position;
import io.lazuli.storage.store.raft.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * What can be made of a replica in the directory of a store that does not run. Finding out reads all its rows, and changes no
 * file.
 *
 * @param rows the newest undamaged database: the replica's own, or that of its snapshot; empty if it begins with nothing
 * @param base the entry that {@code rows} are as of, which was committed
 * @param last the entry that the log leads to from there; those behind {@code base} may not have been committed
 * @param voters how many the group had then; 0 if that is not known
 * @param written when the log's files were last changed
 * @param remarks what is wrong with it, for people
 */
public record SurvivingReplica(
        int group, Path directory, Optional<Path> rows, Position base, Position last, int voters, Optional<Instant> written,
        List<String> remarks) {

    private static final Pattern DIRECTORY = Pattern.compile("(group|outdated)-([0-9]{1,2})");
    private static final Position NOTHING = new Position(0, 0);
    private static final int MAX_OPEN_FILES = 64;

    static {
        RocksDB.loadLibrary();
    }

    public SurvivingReplica {
        remarks = List.copyOf(remarks);
    }

    /** All in a store's directory. Those that were set aside are among them: an old state is better than none. */
    public static List<SurvivingReplica> in(Path store) throws IOException {
        List<SurvivingReplica> found = new ArrayList<>();
        for (Path directory : Files.isDirectory(store) ? DurableFiles.list(store) : List.<Path>of()) {
            Matcher name = DIRECTORY.matcher(directory.getFileName().toString());
            if (name.matches()) {
                found.add(read(Integer.parseInt(name.group(2)), directory, name.group(1).equals("outdated")));
            }
        }
        return found;
    }

    /** Of replicas of one group the one that would win an election; empty if none has an entry. */
    public static Optional<SurvivingReplica> newest(List<SurvivingReplica> replicas) {
        // Rows without a log do not tell their term, but what they have applied was committed.
        long committed = replicas.stream().mapToLong(replica -> replica.base.index()).max().orElse(0);
        return replicas.stream()
                .filter(replica -> replica.last.index() >= Math.max(committed, 1))
                .max(Comparator.comparing(SurvivingReplica::last));
    }

    Path raft() {
        return directory.resolve("raft");
    }

    private static SurvivingReplica read(int group, Path directory, boolean outdated) {
        List<String> remarks = new ArrayList<>(outdated ? List.of("an older copy that was set aside") : List.of());
        Path raft = directory.resolve("raft");
        Optional<StoredSnapshot> snapshot = Optional.empty();
        try {
            snapshot = StoredSnapshot.read(raft);
        } catch (IOException | RuntimeException e) {
            remarks.add("its snapshot cannot be read: " + e.getMessage());
        }
        Base base = base(directory, snapshot, remarks);
        Position last = base.position;
        int voters = snapshot.map(StoredSnapshot::voters).orElse(0);
        Optional<Instant> written = Optional.empty();
        try (StoredLog log = StoredLog.open(raft)) {
            written = lastChange(raft.resolve("log"));
            last = log.readBehind(base.position, (index, data) -> { });
            voters = log.voters(last.index()).orElse(voters);
            if (log.isDamaged()) {
                remarks.add("its log is damaged; entries behind " + last.index() + " cannot be used");
            }
        } catch (IOException e) {
            remarks.add("its log cannot be read: " + e.getMessage());
        }
        return new SurvivingReplica(group, directory, base.rows, base.position, last, voters, written, remarks);
    }

    private record Base(Optional<Path> rows, Position position) {}

    private static Base base(Path directory, Optional<StoredSnapshot> snapshot, List<String> remarks) {
        Base own = new Base(Optional.empty(), NOTHING);
        try {
            Path generations = directory.resolve("rows");
            Path rows = generations.resolve(Files.readString(generations.resolve("current")).strip());
            own = new Base(Optional.of(rows), new Position(0, verifiedIndex(rows)));
        } catch (IOException e) {
            remarks.add("its rows cannot be read: " + e.getMessage());
        }
        if (snapshot.isEmpty()) {
            return own;
        }
        Position taken = snapshot.get().position();
        if (own.rows.isPresent() && own.position.index() >= snapshot.get().appliedIndex()) {
            return new Base(own.rows, new Position(taken.term(), Math.max(taken.index(), own.position.index())));
        }
        try {
            verifiedIndex(snapshot.get().state());
            return new Base(Optional.of(snapshot.get().state()), taken);
        } catch (IOException e) {
            remarks.add("its snapshot cannot be read: " + e.getMessage());
            return own;
        }
    }

    /** The applied index of a database whose checksums are all right. */
    private static long verifiedIndex(Path database) throws IOException {
        try (Options options = new Options().setMaxOpenFiles(MAX_OPEN_FILES);
                RocksDB rocks = RocksDB.openReadOnly(options, database.toString())) {
            rocks.verifyChecksum();
            byte[] applied = rocks.get(RowStateMachine.APPLIED_KEY);
            return applied == null ? 0 : RowStateMachine.decodeIndex(applied);
        } catch (RocksDBException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Optional<Instant> lastChange(Path log) throws IOException {
        List<Instant> times = new ArrayList<>();
        for (Path file : DurableFiles.list(log)) {
            if (file.toString().endsWith(".log")) {
                times.add(Files.getLastModifiedTime(file).toInstant());
            }
        }
        return times.stream().max(Comparator.naturalOrder());
    }
}
