package io.lazuli.monitor.events;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.api.ApiException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.store.StoreUnavailableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * The newest events as rows of group 0, with the picture that they lead to. Both change in one commit, so a crash or a new
 * writer neither repeats nor drops an event.
 */
public final class StoredEvents implements EventLog {

    private static final int MAX_EVENTS = 10_000;
    private static final int SCAN_ROWS = 250;
    static final PartitionId PARTITION = new PartitionId(0, PartitionKind.JOURNAL, "lazuli-events|log");
    private static final byte[] HEAD_KEY = {'h'};
    private static final byte EVENT_PREFIX = 'e';

    record Head(long lastId, Picture picture) {}

    /** The right to append, until somebody else claims it. */
    record Writer(long epoch, Head head) {}

    /** Loaded with the first use, not with the node. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    private final RowStore store;
    private final int maxEvents;
    private final Predicate<Event> shown;

    public StoredEvents(RowStore store) {
        this(store, MAX_EVENTS);
    }

    StoredEvents(RowStore store, int maxEvents) {
        this(store, maxEvents, event -> true);
    }

    private StoredEvents(RowStore store, int maxEvents, Predicate<Event> shown) {
        this.store = store;
        this.maxEvents = maxEvents;
        this.shown = shown;
    }

    @Override
    public EventLog only(Predicate<Event> events) {
        return new StoredEvents(store, maxEvents, shown.and(events));
    }

    /** Fences the writer before. Blocks. */
    Writer claim() {
        Claim claim = Blocking.await(store.claim(PARTITION));
        return new Writer(claim.epoch(), Blocking.await(store.get(PARTITION, HEAD_KEY, claim.at()))
                .map(bytes -> decode(bytes, Head.class)).orElse(new Head(0, Picture.EMPTY)));
    }

    /** As {@link #append}, but it goes on after a writer that has only added events and left the picture as it was. */
    Writer appendAfterOthers(Writer writer, List<Event> events, Picture picture) {
        try {
            return append(writer, events, picture);
        } catch (FencedException fenced) {
            Writer next = claim();
            if (!next.head().picture().equals(writer.head().picture())) {
                throw fenced;
            }
            return append(next, events, picture);
        }
    }

    /** For events that only one node knows of, and that no picture has. Blocks. */
    void add(List<Event> events) {
        Writer writer = claim();
        append(writer, events, writer.head().picture());
    }

    /** Blocks. After a failure the writer is of no more use. */
    Writer append(Writer writer, List<Event> events, Picture picture) {
        List<RowOp> changes = new ArrayList<>();
        long id = writer.head().lastId();
        for (Event event : events) {
            id++;
            changes.add(new RowOp.Put(key(id), encode(event)));
            if (id > maxEvents) {
                changes.add(new RowOp.Delete(key(id - maxEvents)));
            }
        }
        Head head = new Head(id, picture);
        changes.add(new RowOp.Put(HEAD_KEY, encode(head)));
        Blocking.await(store.commit(new RowBatch(PARTITION, writer.epoch(), changes)));
        return new Writer(writer.epoch(), head);
    }

    @Override
    public CompletionStage<EventPage> read(Filter filter, long fromId, int maxResults) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return scan(filter, fromId, maxResults);
            } catch (StoreUnavailableException e) {
                throw new ApiException(503, "Unavailable",
                        "the events cannot be read while group 0 of the store has no leader");
            }
        }, Thread::startVirtualThread);
    }

    private EventPage scan(Filter filter, long fromId, int maxResults) {
        List<Entry> found = new ArrayList<>();
        if (filter.afterId() >= fromId) {
            return new EventPage(found, OptionalLong.empty());
        }
        byte[] end = Arrays.copyOf(key(fromId), Long.BYTES + 2);
        RowPage page;
        do {
            RowRange range = new RowRange(key(filter.afterId() + 1), end, SCAN_ROWS, StoreLimits.MAX_PAGE_BYTES, true);
            page = Blocking.await(store.scan(PARTITION, range, ReadPoint.latest()));
            for (Row row : page.rows()) {
                end = row.key();
                Entry entry = new Entry(ByteBuffer.wrap(row.key()).getLong(1), decode(row.value(), Event.class));
                if (shown.test(entry.event()) && filter.passes(entry.event())) {
                    if (found.size() == maxResults) {
                        return new EventPage(found, OptionalLong.of(entry.id()));
                    }
                    found.add(entry);
                }
            }
        } while (page.more());
        return new EventPage(found, OptionalLong.empty());
    }

    private static byte[] key(long id) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(EVENT_PREFIX).putLong(id).array();
    }

    private static byte[] encode(Object value) {
        return UncheckedIo.get(() -> Json.MAPPER.writeValueAsBytes(value));
    }

    private static <T> T decode(byte[] bytes, Class<T> type) {
        return UncheckedIo.get(() -> Json.MAPPER.readValue(bytes, type));
    }
}
