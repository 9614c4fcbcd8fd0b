package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A cloud in memory that holds its callers to the rules of the interfaces. */
final class MemoryCloud implements BackupSource, RestoreTarget {

    private static final int PAGE = 7;

    record Held(Item item, List<Entry> entries) {}

    final Map<String, Held> items = new ConcurrentSkipListMap<>();
    final AtomicInteger openCheckpoints = new AtomicInteger();
    final AtomicLong readBytes = new AtomicLong();
    final AtomicLong uploadedBytes = new AtomicLong();
    final Map<String, List<Entry>> begun = new ConcurrentHashMap<>();
    /** By the item's name. */
    final Map<String, String> obstacles = new ConcurrentHashMap<>();
    /** Gets calls such as {@code read} or {@code finish orders}. */
    volatile Consumer<String> before = call -> { };

    private final String name;
    private final FakeTicker ticker;
    private final Map<String, byte[]> contents = new ConcurrentHashMap<>();
    private final Map<String, Long> uploadNanos = new ConcurrentHashMap<>();
    private final Map<String, String> owners = new ConcurrentHashMap<>();
    private final Set<String> restored = ConcurrentHashMap.newKeySet();

    MemoryCloud(String name, FakeTicker ticker) {
        this.name = name;
        this.ticker = ticker;
    }

    Content content(byte[] bytes) {
        String id = UUID.randomUUID().toString();
        contents.put(id, bytes);
        return new Content(id, bytes.length);
    }

    void put(ItemKind kind, String account, String itemName, List<Entry> entries) {
        boolean hasSecrets = kind.equals(ItemKind.ACCOUNT) || kind.equals(ItemKind.DEPLOYMENT);
        Item item = new Item(kind, account, itemName, TransferJson.object().put("of", name),
                hasSecrets ? TransferJson.object().put("key", "secret of " + name) : TransferJson.object(), "");
        items.put(StoredItem.keyOf(item), new Held(item, entries));
    }

    /** All that a client could see, by the items' keys. */
    Map<String, String> data() {
        Map<String, String> data = new TreeMap<>();
        items.forEach((key, held) -> {
            StringBuilder text = new StringBuilder();
            for (Entry entry : held.entries()) {
                text.append(entry.key()).append(entry.value());
                entry.contents().forEach(content -> text.append(Sha256.of(contents.get(content.id()))));
            }
            data.put(key, held.item().properties() + " " + held.item().secrets() + " " + Sha256.of(text.toString()));
        });
        return data;
    }

    @Override
    public Checkpoint checkpoint() {
        before.accept("checkpoint");
        Map<String, Held> frozen = new TreeMap<>(items);
        List<String> accounts =
                frozen.values().stream().map(Held::item).filter(item -> item.kind().equals(ItemKind.ACCOUNT)).map(Item::name)
                        .toList();
        ticker.sleep(Duration.ofSeconds(1));
        openCheckpoints.incrementAndGet();
        return new Frozen(new Checkpoint.Info(name, ticker.now().minusSeconds(1), ticker.now(), accounts,
                Stream.concat(ItemKind.BUILT_IN.stream(), frozen.values().stream().map(held -> held.item().kind())).distinct()
                        .sorted().toList()), frozen);
    }

    @Override
    public Checkpoint checkpointOfAccounts() {
        before.accept("accounts only");
        return checkpoint();
    }

    private final class Frozen implements Checkpoint {

        private final Info info;
        private final Map<String, Held> frozen;

        Frozen(Info info, Map<String, Held> frozen) {
            this.info = info;
            this.frozen = frozen;
        }

        @Override
        public Info info() {
            return info;
        }

        @Override
        public Page<Item> items(ItemKind kind, String account, String cursor) {
            before.accept("items");
            return page(frozen.values().stream().map(Held::item)
                    .filter(item -> item.kind().equals(kind) && item.account().equals(account))
                    .map(item -> new Item(kind, account, item.name(), item.properties(), item.secrets(), StoredItem.keyOf(item)))
                    .toList(), cursor);
        }

        @Override
        public Page<Entry> entries(Item item, String cursor) {
            before.accept(item.kind().equals(ItemKind.DATABASE) ? "dump " + item.name() : "entries");
            return page(frozen.get(item.location()).entries(), cursor);
        }

        @Override
        public byte[] read(ItemKind kind, Content content, long offset) {
            before.accept("read");
            int end = (int) Math.min(content.lengthBytes(), offset + TransferLimits.MAX_READ_BYTES);
            readBytes.addAndGet(end - offset);
            return Arrays.copyOfRange(contents.get(content.id()), (int) offset, end);
        }

        @Override
        public void renew() {
            before.accept("renew");
        }

        @Override
        public void close() {
            openCheckpoints.decrementAndGet();
        }

        /** The first page is empty. */
        private <T> Page<T> page(List<T> all, String cursor) {
            if (cursor.isEmpty()) {
                return new Page<>(List.of(), "0");
            }
            int end = Math.min(all.size(), Integer.parseInt(cursor) + PAGE);
            return new Page<>(all.subList(Integer.parseInt(cursor), end), end == all.size() ? "" : String.valueOf(end));
        }
    }

    @Override
    public State state(Item item, RestoreOptions options) {
        before.accept("state " + item.name());
        TransferJson.options(TransferJson.toJson(options));
        if (restored.contains(options.id() + StoredItem.keyOf(item))) {
            return State.RESTORED;
        }
        return items.containsKey(StoredItem.keyOf(item)) ? State.PRESENT : State.ABSENT;
    }

    @Override
    public Optional<String> obstacle(Item item, RestoreOptions options) {
        boolean lacksPackage = item.kind().equals(ItemKind.DEPLOYMENT) && uploadedBytes.get() == 0;
        return lacksPackage ? Optional.empty() : Optional.ofNullable(obstacles.get(item.name()));
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        before.accept("begin " + item.name());
        assertTrue(options.replace() || !items.containsKey(StoredItem.keyOf(item)), "begun over " + item.name());
        assertTrue(item.kind().equals(ItemKind.ACCOUNT) || !item.kind().hasAccount()
                || items.containsKey(String.format(Locale.ROOT, "ACCOUNT/%1$s/%1$s", item.account())), "the account comes first");
        begun.put(StoredItem.keyOf(item), new ArrayList<>());
        return StoredItem.keyOf(item);
    }

    @Override
    public Content upload(String handle, long lengthBytes, InputStream bytes) {
        before.accept("upload");
        try {
            Content content = content(bytes.readAllBytes());
            assertEquals(lengthBytes, content.lengthBytes());
            uploadedBytes.addAndGet(lengthBytes);
            uploadNanos.put(content.id(), ticker.nanos());
            return content;
        } catch (IOException e) {
            throw new BackupException(Reason.BUSY, "the upload broke off");
        }
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        before.accept("write");
        assertTrue(entries.size() <= TransferLimits.MAX_BATCH_ENTRIES);
        for (Entry entry : entries) {
            for (Content content : entry.contents()) {
                assertEquals(handle + entry.key(), owners.computeIfAbsent(content.id(), id -> handle + entry.key()));
                assertFalse(ticker.hasPassed(TransferLimits.MAX_CONTENT_AGE, uploadNanos.get(content.id())), "named too late");
            }
        }
        begun.get(handle).addAll(entries);
    }

    @Override
    public List<String> missing(String handle) {
        return List.of();
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        before.accept("finish " + item.name());
        items.put(handle, new Held(item, begun.remove(handle)));
        restored.add(options.id() + handle);
    }

    @Override
    public void abort(String handle) {
        begun.remove(handle);
    }

    @Override
    public void end(RestoreOptions options) {
        restored.removeIf(mark -> mark.startsWith(options.id()));
    }
}
