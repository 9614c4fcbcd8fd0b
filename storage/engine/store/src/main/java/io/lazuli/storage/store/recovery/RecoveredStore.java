package io.lazuli.storage.store.recovery;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.GroupRow;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.format.PartitionPrefix;
import io.lazuli.storage.store.keeper.Retirement;
import io.lazuli.storage.store.local.StoreDirectory;
import io.lazuli.storage.store.raft.StoredSnapshot;
import io.lazuli.storage.store.replica.ReplicaHome;
import io.lazuli.storage.store.rows.RocksResources;
import io.lazuli.storage.store.rows.RowDatabase;
import io.lazuli.storage.store.rows.RowDirectory;
import io.lazuli.storage.store.rows.RowStateMachine;
import io.lazuli.storage.store.salvage.KeyRange;
import io.lazuli.storage.store.upgrade.FormatHold;
import io.lazuli.storage.store.upgrade.FormatRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * A new store of one node, made without Raft from replicas that have survived. While it is open its rows can be read and
 * changed, so that groups of different ages can be made to agree. {@link #finish} makes a directory of it that
 * {@link StoreNode} starts. Nothing is kept of the former voters, terms and starts. For one thread; everything blocks.
 */
public final class RecoveredStore implements AutoCloseable {

    private static final int PAGE_ROWS = 1_000;

    private record Group(RowDatabase database, RowStateMachine machine, Optional<GroupHistory> history, List<KeyRange> hit) {}

    private final StoreDirectory directory;
    private final boolean trial;
    private final RocksResources resources;
    /** By number. */
    private final List<Group> groups = new ArrayList<>();

    private RecoveredStore(Path directory, StoreSettings settings, boolean trial) {
        this.directory = new StoreDirectory(directory);
        this.trial = trial;
        this.resources = new RocksResources(settings, 0);
    }

    /**
     * Has all groups that group 0 knows of, and all up to {@code highestGroup}. Those without a replica are empty.
     *
     * @param replicas those of one group are put together ({@link GroupHistory}); they are only read
     * @param trial true if it will not be finished: then sound files are read where they are, and not copied
     */
    public static RecoveredStore open(
            Path directory, StoreSettings settings, List<SurvivingReplica> replicas, int highestGroup, boolean trial)
            throws IOException {
        RecoveredStore store = new RecoveredStore(directory, settings, trial);
        try {
            store.addGroup(replicas);
            List<Integer> numbers = new ArrayList<>(List.of(highestGroup));
            replicas.forEach(replica -> numbers.add(replica.group()));
            store.scan(GroupRow.PARTITION, new byte[0], null, row -> numbers.add(GroupRow.decode(row).group()));
            while (store.groups() <= numbers.stream().max(Integer::compare).orElseThrow()) {
                store.addGroup(replicas);
            }
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private void addGroup(List<SurvivingReplica> replicas) throws IOException {
        int number = groups.size();
        Optional<GroupHistory> history = GroupHistory.of(replicas.stream().filter(one -> one.group() == number).toList());
        Path rows = home(number).resolve("rows");
        DurableFiles.createDirectories(rows);
        Optional<SurvivingRows> sound =
                history.flatMap(GroupHistory::base).map(GroupHistory.Base::rows).filter(SurvivingRows::sound);
        if (sound.isPresent()) {
            RowDirectory copied = new RowDirectory(rows);
            copy(sound.get().database(), copied.generation(RowDirectory.FIRST_GENERATION));
            copied.makeCurrent(RowDirectory.FIRST_GENERATION);
        }
        RowDatabase database = RowDatabase.open(rows, resources);
        List<KeyRange> hit = List.of();
        try {
            if (history.isPresent() && !history.get().isExact()) {
                hit = new RebuiltRows(history.get(), database).salvage();
            }
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
        groups.add(new Group(database, machineOf(database), history, hit));
        if (history.isPresent() && history.get().isExact()) {
            new RebuiltRows(history.get(), database).replay(groups.getLast().machine);
        }
    }

    /** No hard links: they would tie the new store to the blocks of a disk that is not trusted. */
    private void copy(Path database, Path target) throws IOException {
        DurableFiles.ensureDirectory(target);
        for (Path file : DurableFiles.list(database)) {
            Path copy = target.resolve(file.getFileName().toString());
            if (trial && file.toString().endsWith(".sst")) {
                Files.createSymbolicLink(copy, file.toAbsolutePath());
            } else if (Files.isRegularFile(file)) {
                Files.copy(file, copy);
                copy.toFile().setWritable(true);
                DurableFiles.sync(copy);
            }
        }
    }

    /** How many there are; their numbers begin with 0. */
    public int groups() {
        return groups.size();
    }

    /** What the group was made of; empty if nothing was left. */
    public Optional<GroupHistory> history(int group) {
        return groups.get(group).history;
    }

    /**
     * The keys of a partition's row space that damage has hit, ascending. There a row may be missing, be older than the others,
     * or be back after its deletion. A range that goes to the end has the end of {@link KeyRange#ALL}.
     */
    public List<KeyRange> hitIn(PartitionId partition) {
        List<KeyRange> ofGroup = partition.group() < groups() ? groups.get(partition.group()).hit : List.of();
        PartitionPrefix prefix = PartitionPrefix.of(partition);
        KeyRange space = new KeyRange(prefix.rowKey(new byte[0]), prefix.end());
        return ofGroup.stream().flatMap(range -> range.within(space).stream())
                .map(part -> new KeyRange(prefix.relativeKey(part.from()),
                        Arrays.equals(part.to(), space.to()) ? KeyRange.ALL.to() : prefix.relativeKey(part.to())))
                .toList();
    }

    /** Whether damage has hit one of these keys of the partition. */
    public boolean isHit(PartitionId partition, KeyRange keys) {
        return hitIn(partition).stream().anyMatch(range -> range.within(keys).isPresent());
    }

    /** Whether damage has hit a key that a partition of this kind may have had. Such a partition may have left no row. */
    public boolean isHit(int group, PartitionKind kind) {
        KeyRange keys = new KeyRange(PartitionPrefix.behind(kind, ""), PartitionPrefix.endOf(kind));
        return groups.get(group).hit.stream().anyMatch(range -> range.within(keys).isPresent());
    }

    /** The cloud's format level as group 0 remembers it; 0 if it does not. */
    public int formatLevel() {
        return get(FormatRow.PARTITION, FormatRow.KEY).map(value -> FormatRow.decode(value).level()).orElse(0);
    }

    /** Tells the names of a group's partitions that have rows; of ranges the names of their row spaces. */
    public void names(int group, PartitionKind kind, Consumer<String> reader) {
        List<String> page = List.of("");
        while (!page.isEmpty()) {
            page = groups.get(group).machine.partitions(kind, page.getLast(), PAGE_ROWS);
            page.forEach(reader);
        }
    }

    public Optional<byte[]> get(PartitionId partition, byte[] key) {
        return Optional.ofNullable(groups.get(partition.group()).machine.get(PartitionPrefix.of(partition), key));
    }

    /** Tells the rows in order. @param toExclusive null for the partition's end */
    public void scan(PartitionId partition, byte[] fromInclusive, byte[] toExclusive, Consumer<Row> reader) {
        RowStateMachine machine = groups.get(partition.group()).machine;
        for (byte[] from = fromInclusive; from != null; ) {
            RowPage page = machine.scan(PartitionPrefix.of(partition), RowRange.ascending(from, toExclusive, PAGE_ROWS));
            page.rows().forEach(reader);
            from = page.next();
        }
    }

    public void write(PartitionId partition, List<RowOp> ops) {
        PartitionPrefix prefix = PartitionPrefix.of(partition);
        try (WriteBatch batch = new WriteBatch()) {
            for (RowOp op : ops) {
                switch (op) {
                    case RowOp.Put put -> batch.put(prefix.rowKey(put.key()), put.value());
                    case RowOp.Delete delete -> batch.delete(prefix.rowKey(delete.key()));
                    case RowOp.DeleteRange range -> batch.deleteRange(prefix.rowKey(range.fromInclusive()),
                            range.toExclusive() == null ? prefix.end() : prefix.rowKey(range.toExclusive()));
                }
            }
            groups.get(partition.group()).database.write(batch);
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Makes everything durable. Only {@link #close} may follow. */
    public void finish(int formatLevel) throws IOException {
        if (trial) {
            throw new IllegalStateException("a trial depends on the files that it was made of");
        }
        write(Retirement.PARTITION, List.of(new RowOp.DeleteRange(new byte[0], null)));
        write(FormatRow.PARTITION, List.of(FormatHold.set(false), new RowOp.Delete(FormatHold.holderKey()),
                new RowOp.Delete(FormatHold.baselineKey())));
        write(FormatRow.PARTITION, List.of(new RowOp.Put(FormatRow.KEY, new FormatRow(formatLevel, Map.of()).encode())));
        for (int number = 1; number < groups(); number++) {
            write(GroupRow.PARTITION, List.of(new GroupRow(number, true, List.of()).put()));
        }
        for (int number = 0; number < groups(); number++) {
            finish(groups.get(number), home(number));
        }
        directory.markRecovered();
    }

    private static void finish(Group group, Path home) throws IOException {
        // What was written here counts as one more entry, so that an empty group has an index, too.
        try (WriteBatch batch = new WriteBatch()) {
            batch.put(RowStateMachine.APPLIED_KEY, RowStateMachine.encodeIndex(group.machine.appliedIndex() + 1));
            group.database.write(batch);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
        try (RowStateMachine finished = machineOf(group.database)) {
            StoredSnapshot.writeFirst(home.resolve("raft"), finished);
        }
        DurableFiles.replace(home.resolve(ReplicaHome.INITIAL_PEERS), "");
    }

    private static RowStateMachine machineOf(RowDatabase database) {
        return new RowStateMachine(database, (leading, term) -> { });
    }

    private Path home(int group) {
        return directory.home(group).directory();
    }

    @Override
    public void close() {
        groups.forEach(group -> group.machine.close());
        resources.close();
    }
}
