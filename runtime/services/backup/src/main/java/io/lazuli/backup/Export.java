package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Workers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads one checkpoint and turns it into pieces. Several items, and several parts of contents, are read at a time. */
final class Export implements AutoCloseable {

    private static final int PARALLEL_ITEMS = 4;
    private static final int MAX_WAITING_ITEMS = 64;
    private static final int PARALLEL_PARTS = 8;
    private static final int MAX_TRIES_OF_A_DATABASE = 3;
    /** Lets a failover end. */
    private static final Duration PAUSE_BETWEEN_TRIES = Duration.ofSeconds(5);
    private static final Set<ItemKind> OF_INTERNAL_BLOBS = Set.of(ItemKind.ARCHIVE, ItemKind.VOLUME);

    /** The cloud answers, but does not give all of a database, an archive or a volume. */
    private static final class BrokenItem extends RuntimeException {

        BrokenItem(BackupException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private final RunContext context;
    private final BackupSource source;
    private final Checkpoint checkpoint;
    private final PieceSink sink;
    private final Optional<SecretBox> box;
    private final LongAdder readBytes;
    private final Workers itemReaders = new Workers(PARALLEL_ITEMS);
    private final Workers partReaders = new Workers(PARALLEL_PARTS);
    private final Map<ItemKind, Totals> totals = new TreeMap<>();
    private final Map<ItemKind, List<String>> lists = new TreeMap<>();
    private final Map<String, String> gaps = new ConcurrentSkipListMap<>();

    Export(RunContext context, BackupSource source, Checkpoint checkpoint, PieceSink sink, Optional<SecretBox> box,
            LongAdder readBytes) {
        this.context = context;
        this.source = source;
        this.checkpoint = checkpoint;
        this.sink = sink;
        this.box = box;
        this.readBytes = readBytes;
    }

    /** Returns when the sink has all pieces that the manifest names. */
    Manifest run(String run, Checkpoint.Info info, List<String> selection) {
        List<String> accounts = selection.isEmpty() ? info.accounts() : selection;
        for (ItemKind kind : info.kinds()) {
            if (kind.hasAccount() || selection.isEmpty()) {
                exportKind(kind, kind.hasAccount() ? accounts : List.of(""));
            }
        }
        partReaders.awaitAll();
        boolean databases = lists.containsKey(ItemKind.DATABASE) || !gaps.isEmpty();
        int version = databases ? Manifest.VERSION_WITH_DATABASES : Manifest.VERSION;
        return new Manifest(Manifest.FORMAT, version, run, info.cloud(), info.from().toString(), info.to().toString(),
                selection, accounts, box.isPresent() ? Generation.Secrets.ENCRYPTED : Generation.Secrets.OMITTED,
                box.map(SecretBox::encryption).orElse(null), totals, lists, gaps);
    }

    @Override
    public void close() {
        itemReaders.close();
        partReaders.close();
    }

    private void exportKind(ItemKind kind, List<String> accounts) {
        StretchCutter list = cutter(Pieces::items);
        totals.put(kind, Totals.NONE);
        Workers.InOrder<StoredItem> items = itemReaders.inOrder(MAX_WAITING_ITEMS, stored -> {
            list.add(StoredItem.keyOf(stored.item()), TransferJson.bytes(stored.toJson()));
            totals.merge(kind, stored.totals(), Totals::plus);
        });
        for (String account : accounts) {
            forEach(cursor -> context.tuning().retry().get(() -> checkpoint.items(kind, account, cursor)),
                    (Item item) -> items.add(() -> exportOrNoteGap(item)));
        }
        items.finish();
        lists.put(kind, list.finish());
        // Versions that do not know a kind cannot read a manifest that names it.
        if (lists.get(kind).isEmpty() && !ItemKind.BUILT_IN.contains(kind)) {
            lists.remove(kind);
            totals.remove(kind);
        }
    }

    /** A database that fails must not cost the rest its backup. Nor must lost internal blobs, which nobody can delete. */
    private StoredItem exportOrNoteGap(Item item) {
        for (int tries = 1; ; tries++) {
            try {
                StoredItem stored = exportItem(item);
                if (item.kind().equals(ItemKind.VOLUME)) {
                    StaleVolumes.gapOf(item, source).ifPresent(cause -> gaps.put(StaleVolumes.GAP_PREFIX + item.name(), cause));
                }
                return stored;
            } catch (BrokenItem e) {
                Interrupts.check();
                // The parts of blobs that have failed are claimed, so a second try would not read them.
                if (tries == MAX_TRIES_OF_A_DATABASE || OF_INTERNAL_BLOBS.contains(item.kind())) {
                    gaps.put(StoredItem.describe(item), e.getMessage());
                    return new StoredItem(bare(item), false, "", List.of(), false, Totals.NONE);
                }
            }
            context.tuning().ticker().sleep(PAUSE_BETWEEN_TRIES);
        }
    }

    private <T> T ask(ItemKind kind, Supplier<T> call) {
        try {
            return context.tuning().retry().get(call);
        } catch (BackupException e) {
            throw (kind.isOfDatabase() || kind.equals(ItemKind.VOLUME)) && e.reason() != Reason.GONE ? new BrokenItem(e) : e;
        }
    }

    private static Item bare(Item item) {
        return new Item(item.kind(), item.account(), item.name(), item.properties(), TransferJson.object(), "");
    }

    private StoredItem exportItem(Item item) {
        requireRestorable(TransferJson.bytes(TransferJson.toJson(item)), StoredItem.describe(item), "its definition");
        ItemReader reader = new ItemReader(item);
        forEach(cursor -> ask(item.kind(), () -> checkpoint.entries(item, cursor)), reader::add);
        if (OF_INTERNAL_BLOBS.contains(item.kind())) {
            partReaders.awaitAll();
            reader.requireAllParts();
        }
        boolean hasSecrets = !item.secrets().isEmpty();
        return new StoredItem(bare(item), hasSecrets, hasSecrets && box.isPresent() ? box.get().encrypt(item) : "",
                reader.stretches.finish(), reader.hasContents, new Totals(1, reader.entries, reader.bytes));
    }

    private static void requireRestorable(byte[] json, String item, String part) {
        if (json.length > TransferLimits.MAX_ENTRY_BYTES) {
            throw new BackupException(Reason.FAILED, item + ": " + part + " has " + json.length
                    + " bytes of JSON, and a restore takes at most " + TransferLimits.MAX_ENTRY_BYTES);
        }
    }

    private <T> void forEach(Function<String, Page<T>> listing, Consumer<T> consumer) {
        String next = "";
        do {
            partReaders.check();
            Page<T> page = listing.apply(next);
            page.values().forEach(consumer);
            next = page.next();
        } while (!next.isEmpty());
    }

    private StretchCutter cutter(Function<String, String> naming) {
        return new StretchCutter(context.tuning().stretchBytes(),
                (sha256, lines) -> sink.addStretch(naming.apply(sha256), lines));
    }

    /** Takes the entries of one item. */
    private final class ItemReader {

        private final ItemKind kind;
        private final String activity;
        private final StretchCutter stretches = cutter(Pieces::entries);
        private final Set<String> contentsOfKey = new HashSet<>();
        private volatile BrokenItem lostPart;
        private String key;
        private boolean hasContents;
        private long entries;
        private long bytes;

        ItemReader(Item item) {
            kind = item.kind();
            activity = StoredItem.describe(item);
        }

        void add(Entry entry) {
            byte[] json = TransferJson.bytes(TransferJson.toJson(entry));
            requireRestorable(json, activity, entry.key());
            stretches.add(entry.key(), json);
            entries++;
            bytes += json.length;
            count(json.length);
            if (!entry.key().equals(key) || contentsOfKey.size() > Pieces.MAX_SHARED_CONTENTS) {
                key = entry.key();
                contentsOfKey.clear();
            }
            for (Content content : entry.contents()) {
                if (contentsOfKey.add(content.id())) {
                    hasContents = true;
                    bytes += content.lengthBytes();
                    addParts(entry.key(), content);
                }
            }
        }

        private void addParts(String entryKey, Content content) {
            for (long next = 0; next < Pieces.parts(content); next++) {
                long part = next;
                String piece = Pieces.part(content, part);
                if (sink.needs(piece)) {
                    partReaders.run(() -> addPart(entryKey, piece, content, part));
                } else {
                    context.reporter().advance(activity, Pieces.partBytes(content, part));
                }
            }
        }

        private void addPart(String entryKey, String piece, Content content, long part) {
            try {
                requireAllParts();
                sink.add(piece, readPart(entryKey, content, part));
            } catch (BrokenItem e) {
                lostPart = e;
            }
        }

        void requireAllParts() {
            if (lostPart != null) {
                throw lostPart;
            }
        }

        /** The cloud answers BUSY for lost bytes too, because their nodes may return. */
        private byte[] read(String entryKey, Content content, long offset) {
            try {
                return ask(kind, () -> checkpoint.read(kind, content, offset));
            } catch (BackupException e) {
                throw e.reason() != Reason.BUSY ? e : new BackupException(Reason.BUSY, activity + ": the bytes of '" + entryKey
                        + "' cannot be read (" + e.getMessage() + "); 'lazuli blob lost' tells whether they are lost", e);
            }
        }

        private byte[] readPart(String entryKey, Content content, long part) {
            byte[] whole = new byte[Pieces.partBytes(content, part)];
            int filled = 0;
            while (filled < whole.length) {
                long offset = part * Pieces.PART_BYTES + filled;
                byte[] read = read(entryKey, content, offset);
                if (read.length == 0) {
                    throw new BackupException(Reason.FAILED, activity + ": content " + content.id() + " ends at byte " + offset
                            + " of " + content.lengthBytes());
                }
                int taken = Math.min(read.length, whole.length - filled);
                System.arraycopy(read, 0, whole, filled, taken);
                filled += taken;
                count(taken);
            }
            return whole;
        }

        private void count(int lengthBytes) {
            readBytes.add(lengthBytes);
            context.reporter().advance(activity, lengthBytes);
            context.throttle().pay(lengthBytes);
        }
    }
}
