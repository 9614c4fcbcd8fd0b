package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.lazuli.storage.store.salvage.KeyRange;
import io.lazuli.storage.store.salvage.SalvagedDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Every sound entry in the log of a replica that does not run, also those behind damage. Changes no file. For one thread. */
public final class SalvagedLog {

    /** Entries of one term that follow each other. Both indexes are inclusive. */
    public record Stretch(long term, long first, long last) {

        public boolean has(long index) {
            return first <= index && index <= last;
        }
    }

    /**
     * @param stretches ascending in index and term, with or without holes between them
     * @param voters how many the last change has left; 0 if the log has none
     */
    public record Outline(List<Stretch> stretches, int voters) {}

    private final Path directory;
    private final SalvagedDatabase database;

    private SalvagedLog(Path directory) throws IOException {
        this.directory = directory;
        this.database = SalvagedDatabase.ofAllFiles(directory);
    }

    /** @param raft the directory of a replica's log, votes and snapshots */
    public static SalvagedLog open(Path raft) throws IOException {
        return new SalvagedLog(raft.resolve("log"));
    }

    /** What is wrong with its files, for people. */
    public List<String> remarks() {
        return database.remarks();
    }

    public Outline outline() throws IOException {
        List<Stretch> stretches = new ArrayList<>();
        int[] voters = {0};
        scan(1, Long.MAX_VALUE - 1, (entry, index) -> {
            if (add(stretches, entry, index) && entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                voters[0] = entry.getPeers().size();
            }
        });
        return new Outline(stretches, voters[0]);
    }

    /** The damage may have taken the deletion of an end that a later leader has overwritten. Terms tell such entries. */
    private static boolean add(List<Stretch> stretches, LogEntry entry, long index) {
        long term = entry.getId().getTerm();
        Stretch former = stretches.isEmpty() ? new Stretch(1, -1, -1) : stretches.getLast();
        if (term < former.term) {
            return false;
        }
        boolean follows = former.last == index - 1;
        if (follows && term == former.term) {
            stretches.set(stretches.size() - 1, new Stretch(term, former.first, index));
            return true;
        }
        // A leader's first entry names the voters. Before any other one stood an entry of the same term, which is lost.
        if (follows && entry.getType() != EntryType.ENTRY_TYPE_CONFIGURATION) {
            stretches.removeLast();
            if (former.first < former.last) {
                stretches.add(new Stretch(former.term, former.first, former.last - 1));
            }
        }
        return stretches.add(new Stretch(term, index, index));
    }

    /** Tells those entries of a part of the outline that are for the state machine. */
    public void read(Stretch wanted, StoredLog.EntryReader reader) throws IOException {
        long[] found = {0};
        scan(wanted.first, wanted.last, (entry, index) -> {
            found[0]++;
            if (entry.getType() == EntryType.ENTRY_TYPE_DATA) {
                reader.entry(index, entry.getData().asReadOnlyBuffer());
            }
        });
        if (found[0] != wanted.last - wanted.first + 1) {
            throw new IOException(directory + " reads differently the second time");
        }
    }

    private void scan(long first, long last, ObjLongConsumer<LogEntry> reader) throws IOException {
        database.scan(new KeyRange(key(first), key(last + 1)), (key, value) -> {
            LogEntry entry = key.length == Long.BYTES ? LogEntryV2CodecFactory.getInstance().decoder().decode(value) : null;
            if (entry != null) {
                reader.accept(entry, ByteBuffer.wrap(key).getLong());
            }
        });
    }

    private static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }
}
