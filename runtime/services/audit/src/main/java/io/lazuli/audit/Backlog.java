package io.lazuli.audit;

import io.lazuli.api.audit.AuditApi.Kind;
import io.lazuli.audit.LogEntry.Request;
import io.lazuli.kernel.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The entries of one node that are not stored yet. It decides which request gets an entry of its own, which is counted in a
 * shared one, and which is dropped. Shared entries are closed once a minute. Any thread.
 */
final class Backlog {

    static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** In one window, as are the further limits. */
    static final int MAX_SINGLE_REFUSALS = 120;
    /** Of one principal at one address, so that its flood does not hide the refusals of others. */
    static final int MAX_SINGLE_REFUSALS_OF_SOURCE = 30;
    static final int MAX_SHARED_REFUSALS = 30;
    static final int MAX_SHARED_DATA = 500;

    /** @param stored is completed by the writer */
    record Waiting(LogEntry entry, CompletableFuture<Void> stored) {}

    /** All but {@code waiting} count requests since the node has started. */
    record Counts(Map<Kind, Long> recorded, long dropped, int waiting) {}

    private record Source(String principal, String address) {}

    private final String node;
    private final long writer;
    private final Clock clock;
    private final Map<Lane, Deque<Waiting>> lanes = new EnumMap<>(Lane.class);
    private final Map<Kind, Long> recorded = new EnumMap<>(Kind.class);
    private final Map<Source, Integer> singleRefusals = new HashMap<>();
    /** Both by what their requests have in common. */
    private final Map<Request, LogEntry> sharedRefusals = new LinkedHashMap<>();
    private final Map<Request, LogEntry> sharedData = new LinkedHashMap<>();
    private int singleRefusalsOfAll;
    private long windowNanos;
    private long numbers;
    private long dropped;
    /** Stands for what was dropped since the last such entry was queued. Null if nothing was. */
    private LogEntry gap;

    /** @param writer see {@link EntryKey} */
    Backlog(String node, long writer, Clock clock) {
        this.node = node;
        this.writer = writer;
        this.clock = clock;
        this.windowNanos = clock.nanos();
        for (Lane lane : Lane.values()) {
            lanes.put(lane, new ArrayDeque<>());
        }
    }

    /** The result is complete already unless the request has got an entry of its own. */
    synchronized CompletableFuture<Void> add(Request request) {
        closeWindowIfDue();
        recorded.merge(request.kind(), 1L, Long::sum);
        if (request.kind() == Kind.DATA) {
            share(sharedData, MAX_SHARED_DATA, request, new Request(Kind.DATA, request.principal(), request.address(),
                    request.action(), "", request.resource(), request.project(), "", request.status(), request.code()));
        } else if (request.kind() == Kind.REFUSAL && !admitsSingleRefusal(new Source(request.principal(), request.address()))) {
            Request ofSource = new Request(Kind.REFUSAL, request.principal(), request.address(), "", "", "", "",
                    "further refusals within a minute", 0, "");
            share(sharedRefusals, MAX_SHARED_REFUSALS, ofSource, ofSource);
        } else {
            return queue(entry(request, 1));
        }
        return CompletableFuture.completedFuture(null);
    }

    synchronized void closeWindowIfDue() {
        if (clock.nanos() - windowNanos >= WINDOW_NANOS) {
            closeWindow();
        }
    }

    synchronized void closeWindow() {
        sharedData.values().forEach(this::queue);
        sharedRefusals.values().forEach(this::queue);
        sharedData.clear();
        sharedRefusals.clear();
        singleRefusals.clear();
        singleRefusalsOfAll = 0;
        windowNanos = clock.nanos();
    }

    /** The oldest entries of a lane. They stay until {@link #remove}. */
    synchronized List<Waiting> oldest(Lane lane, int max) {
        return lanes.get(lane).stream().limit(max).toList();
    }

    /** The oldest so many are stored. That makes room for the entry that tells of a gap. */
    synchronized void remove(Lane lane, int count) {
        for (int i = 0; i < count; i++) {
            lanes.get(lane).removeFirst();
        }
        if (gap != null && lanes.get(Lane.CHANGES).size() < Lane.CHANGES.maxWaiting) {
            queue(gap);
            gap = null;
        }
    }

    synchronized Counts counts() {
        return new Counts(Map.copyOf(recorded), dropped, waiting());
    }

    synchronized int waiting() {
        return lanes.values().stream().mapToInt(Deque::size).sum();
    }

    private boolean admitsSingleRefusal(Source source) {
        if (singleRefusalsOfAll == MAX_SINGLE_REFUSALS
                || singleRefusals.getOrDefault(source, 0) == MAX_SINGLE_REFUSALS_OF_SOURCE) {
            return false;
        }
        singleRefusalsOfAll++;
        singleRefusals.merge(source, 1, Integer::sum);
        return true;
    }

    private void share(Map<Request, LogEntry> shared, int max, Request first, Request common) {
        if (shared.size() < max || shared.containsKey(common)) {
            shared.compute(common, (same, known) -> known == null ? entry(first, 1) : known.plusOne());
        } else {
            Request rest = Request.summary(first.kind(), "further requests of many callers within a minute");
            shared.compute(rest, (same, known) -> known == null ? entry(rest, 1) : known.plusOne());
        }
    }

    private CompletableFuture<Void> queue(LogEntry entry) {
        Lane lane = Lane.of(entry.request().kind());
        if (lanes.get(lane).size() < lane.maxWaiting) {
            Waiting waiting = new Waiting(entry, new CompletableFuture<>());
            lanes.get(lane).add(waiting);
            return waiting.stored();
        }
        dropped += entry.count();
        gap = gap == null
                ? entry(Request.summary(Kind.GAP, "requests from here on are missing, because the store took no entries"),
                        entry.count())
                : new LogEntry(gap.key(), node, gap.count() + entry.count(), gap.request());
        return CompletableFuture.completedFuture(null);
    }

    private LogEntry entry(Request request, long count) {
        return new LogEntry(new EntryKey(Math.max(0, clock.epochMillis()), writer, ++numbers), node, count, request);
    }
}
