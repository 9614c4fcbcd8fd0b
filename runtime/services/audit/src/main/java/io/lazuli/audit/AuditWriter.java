package io.lazuli.audit;

import io.lazuli.api.audit.AuditApi.Kind;
import io.lazuli.audit.Backlog.Waiting;
import io.lazuli.audit.LogEntry.Request;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.service.audit.AuditEntry;
import io.lazuli.service.audit.AuditTrail;
import io.lazuli.storage.store.RowStore;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a node's {@link Backlog}. One commit is under way at a time, and the next takes all that has come meanwhile. After a
 * failure only {@link #tick} tries again, and no request waits until that has succeeded.
 */
final class AuditWriter implements AuditTrail {

    private static final Logger LOG = LoggerFactory.getLogger(AuditWriter.class);
    private static final int MAX_BATCH_ENTRIES = 500;
    private static final long MAX_WAIT_MILLIS = 1_000;
    /** The last nodes of a cloud that stops have no majority. */
    private static final long LAST_FLUSH_MILLIS = 1_500;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int PART_CHARS = Request.MAX_TEXT_CHARS - "part 99/99: ".length();
    private static final String WARNING = "audit";

    /**
     * @param hasRoom whether the disks of the store's group 0 take more data
     * @param withProjects fills in the projects that entries lack; it blocks briefly, and never fails
     * @param threads for work that blocks
     */
    record Needs(RowStore store, BooleanSupplier hasRoom, UnaryOperator<List<LogEntry>> withProjects, NodeWarnings warnings,
            Executor threads) {}

    private final Backlog backlog;
    private final Needs needs;
    private final Map<Lane, PartitionWriter> partitions = new EnumMap<>(Lane.class);
    private final Lock writing = new ReentrantLock(true);
    private final AtomicBoolean woken = new AtomicBoolean();
    /** From a commit that has failed or is late until one succeeds. */
    private volatile boolean stalled;
    private volatile long reportedDrops;

    AuditWriter(String node, Backlog backlog, Needs needs) {
        this.backlog = backlog;
        this.needs = needs;
        for (Lane lane : Lane.values()) {
            partitions.put(lane, new PartitionWriter(needs.store(), lane.ofNode(node)));
        }
    }

    @Override
    public CompletionStage<Void> record(AuditEntry entry) {
        Kind kind = switch (entry.kind()) {
            case CHANGE -> Kind.CHANGE;
            case DISCLOSURE -> Kind.DISCLOSURE;
            case REFUSAL -> Kind.REFUSAL;
            case DATA -> Kind.DATA;
        };
        CompletableFuture<Void> stored = CompletableFuture.allOf(detailsOf(entry).stream()
                .map(detail -> backlog.add(new Request(kind, entry.principal(), entry.address(), entry.action(), entry.target(),
                        entry.resource(), entry.project(), detail, entry.status(), entry.code())))
                .toArray(CompletableFuture<?>[]::new));
        if (stored.isDone() || stalled || !mayWrite()) {
            return CompletableFuture.completedFuture(null);
        }
        if (woken.compareAndSet(false, true)) {
            needs.threads().execute(this::flushAtOnce);
        }
        // A request that the cloud could not serve has waited for the store already.
        if (kind == Kind.REFUSAL || entry.status() >= FIRST_SERVER_ERROR) {
            return CompletableFuture.completedFuture(null);
        }
        return stored.orTimeout(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS).exceptionally(late -> {
            stalled = true;
            return null;
        });
    }

    /** The command of a shell must be whole, but commits and backups rely on small rows. So a long one takes several entries. */
    private static List<String> detailsOf(AuditEntry entry) {
        if (entry.status() != SWITCHING_PROTOCOLS || entry.detail().length() <= Request.MAX_TEXT_CHARS) {
            return List.of(entry.detail());
        }
        int[] points = entry.detail().codePoints().toArray();
        int parts = Math.ceilDiv(points.length, PART_CHARS);
        return IntStream.range(0, parts).mapToObj(part -> "part " + (part + 1) + "/" + parts + ": "
                + new String(points, part * PART_CHARS, Math.min(PART_CHARS, points.length - part * PART_CHARS))).toList();
    }

    /** Closes shared entries that are due, and stores what waits. It blocks, and throws what the store has failed with. */
    void tick() {
        backlog.closeWindowIfDue();
        reportDrops();
        if (mayWrite()) {
            flush();
            needs.warnings().clear(WARNING);
        }
    }

    /** Lets a reader see what this node has just recorded. It blocks. */
    void catchUp() {
        if (!stalled && mayWrite()) {
            flush();
        }
    }

    /** Stores the rest, also in the reserve of a full disk. It never fails. */
    CompletionStage<Void> stop() {
        backlog.closeWindow();
        if (backlog.waiting() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> flushed =
                knowsLog() ? CompletableFuture.runAsync(this::flush, needs.threads()) : CompletableFuture.completedFuture(null);
        return flushed.orTimeout(LAST_FLUSH_MILLIS, TimeUnit.MILLISECONDS).handle((done, failure) -> {
            if (backlog.waiting() > 0) {
                LOG.warn("{} entries of the audit log may be lost, because the node stops: {}", backlog.waiting(),
                        failure == null ? "the upgrade is not finished" : failure.toString());
            }
            return null;
        });
    }

    private boolean knowsLog() {
        return needs.store().formatLevel().hasReached(FormatLevel.TEAMS);
    }

    private boolean mayWrite() {
        return knowsLog() && needs.hasRoom().getAsBoolean();
    }

    private void reportDrops() {
        long dropped = backlog.counts().dropped();
        if (dropped > reportedDrops) {
            reportedDrops = dropped;
            needs.warnings().raise(WARNING, "the audit log drops entries, because too many wait for the store; "
                    + "it needs a majority, room on its disks and a finished upgrade");
        }
    }

    private void flushAtOnce() {
        writing.lock();
        try {
            woken.set(false);
            flush();
        } catch (RuntimeException e) {
            LOG.info("entries of the audit log wait for the store: {}", e.toString());
        } finally {
            writing.unlock();
        }
    }

    private void flush() {
        writing.lock();
        try {
            // A steady stream of entries must not keep the lock. One more round takes the entry of a gap.
            for (int rounds = Math.ceilDiv(backlog.waiting(), MAX_BATCH_ENTRIES) + 1; rounds > 0; rounds--) {
                for (Lane lane : Lane.values()) {
                    write(lane);
                }
            }
            stalled = false;
        } catch (RuntimeException e) {
            stalled = true;
            throw e;
        } finally {
            writing.unlock();
        }
    }

    private void write(Lane lane) {
        List<Waiting> batch = backlog.oldest(lane, MAX_BATCH_ENTRIES);
        if (batch.isEmpty()) {
            return;
        }
        List<LogEntry> entries = needs.withProjects().apply(batch.stream().map(Waiting::entry).toList());
        partitions.get(lane).commit(entries.stream().map(LogEntry::put).toList());
        backlog.remove(lane, batch.size());
        batch.forEach(waiting -> waiting.stored().complete(null));
        entries.stream().filter(entry -> entry.request().kind() == Kind.GAP)
                .forEach(gap -> LOG.warn("the audit log lacks {} requests, for which the store took no entries", gap.count()));
    }
}
