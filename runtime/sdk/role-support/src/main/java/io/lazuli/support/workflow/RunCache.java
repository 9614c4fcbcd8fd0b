package io.lazuli.support.workflow;

import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;

/**
 * Keeps the runs of long histories parked at their waits, so that an episode costs only what is new in it. A run goes on only
 * with the episode that follows its own recorded answer. Any thread.
 */
public final class RunCache {

    /** A shorter history is replayed in less time than a thread is worth. */
    public static final int USUAL_MIN_EVENTS = 64;

    static final int MAX_RUNS = 256;
    static final long MAX_BYTES = Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 8);
    /** Of all caches, because the instances of a role on one node share their heap. */
    private static final AtomicLong BYTES = new AtomicLong();
    /** What an event or an action takes of the heap beside its payload. */
    private static final int OBJECT_BYTES = 100;
    static final long MAX_SLEEPING_MILLIS = 5_000;
    static final long MAX_AT_WORK_MILLIS = 120_000;
    /** No run is cached for so long after one has blocked. The block may have had another cause, such as loading a class. */
    static final long PAUSE_MILLIS = 60_000;

    /** Tests have their own time. */
    interface Timeouts {
        /** Completes the future with null after this time, unless it is complete by then. */
        void expire(CompletableFuture<?> future, long millis);
    }

    /** @param cached whether the run can go on with the next episode, once the hub has recorded this decision */
    public record Decided(Decision decision, boolean cached) {}

    /** @param token of the episode that the run has answered last */
    private record Entry(Replay run, String token, long bytes) {}

    private final WorkflowCode code;
    private final int minEvents;
    private final Timeouts timeouts;
    /** By the workflow's id; the one that has waited longest comes first. Guarded by this object, as all below. */
    private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();
    /** No run is cached until it is complete. */
    private CompletableFuture<Void> pause = CompletableFuture.completedFuture(null);
    private boolean closed;

    /** @param minEvents a run with a shorter history is not cached */
    public RunCache(WorkflowCode code, int minEvents) {
        this(code, minEvents, (future, millis) -> future.completeOnTimeout(null, millis, TimeUnit.MILLISECONDS));
    }

    RunCache(WorkflowCode code, int minEvents, Timeouts timeouts) {
        this.timeouts = timeouts;
        this.code = code;
        this.minEvents = minEvents;
    }

    /**
     * As {@link WorkflowCode#replay}, and it throws the same.
     *
     * @param token names this episode
     * @param continues the token of the episode before, if this one comes without its past; otherwise empty
     * @return empty if that run is not here any more
     */
    public Optional<Decided> decide(String token, String continues, Episode episode) throws InterruptedException {
        Optional<Entry> former = take(episode.workflowId());
        Optional<Replay> parked = former.filter(entry -> entry.token.equals(continues)).map(Entry::run);
        if (parked.isEmpty()) {
            former.ifPresent(outdated -> outdated.run.drop());
        }
        if (continues.isEmpty()) {
            Replay run = new Replay(code, episode, this);
            return Optional.of(keep(run, token, run.decide(episode, WorkflowCode.MAX_REPLAY_TICKS)));
        }
        return parked.isEmpty() ? Optional.empty()
                : parked.get().resume(episode, WorkflowCode.MAX_REPLAY_TICKS).map(made -> keep(parked.get(), token, made));
    }

    /** As {@link WorkflowCode#run}. A step that waits for a lock gets it, even if the parked run of its workflow has it. */
    public TaskOutcome run(Task task) throws InterruptedException {
        return code.run(task, slow -> {
            if (awaitsLock(slow)) {
                drop(task.workflowId());
            }
        });
    }

    /** Drops all runs, and caches none any more. */
    public synchronized void close() {
        closed = true;
        dropAll();
    }

    synchronized int size() {
        return entries.size();
    }

    synchronized boolean takes(Episode episode) {
        return isOpen() && episode.past().size() + episode.fresh().size() >= minEvents;
    }

    /** Ends the wait of a parked run if its next episode does not come in time. */
    void limitIdleTime(CompletableFuture<?> next, boolean atWork) {
        timeouts.expire(next, atWork ? MAX_AT_WORK_MILLIS : MAX_SLEEPING_MILLIS);
    }

    /** Code that keeps a lock through a wait works as long as each wait leaves the code. So it must do without a cache. */
    synchronized void noteSlowRun(Thread thread) {
        if (!entries.isEmpty() && (awaitsLock(thread) || thread.getState() == Thread.State.WAITING)
                && Replay.isBlockedInRoleCode(thread.getStackTrace())) {
            code.context.logger().log(Level.WARNING, "the code of a workflow blocks" + Replay.placeIn(thread.getStackTrace())
                    + ", perhaps on a lock of one that waits; this instance replays all histories from their start for a minute");
            pause = new CompletableFuture<>();
            timeouts.expire(pause, PAUSE_MILLIS);
            dropAll();
        }
    }

    static long weightOf(Episode episode) {
        return Stream.of(episode.past(), episode.fresh()).flatMap(List::stream).mapToLong(event -> weightOf(switch (event) {
            case HistoryEvent.Started started -> started.input();
            case HistoryEvent.Completed completed -> completed.result();
            case HistoryEvent.Failed failed -> failed.failure().stackTrace();
            case HistoryEvent.Signaled signal -> signal.payload();
            default -> null;
        })).sum();
    }

    static long weightOf(String payload) {
        return OBJECT_BYTES + (payload == null ? 0 : 2L * payload.length());
    }

    private static boolean awaitsLock(Thread thread) {
        Object blocker = LockSupport.getBlocker(thread);
        Class<?> owner = blocker == null ? null : blocker.getClass().getNestHost();
        return thread.getState() == Thread.State.BLOCKED || owner == ReentrantLock.class || owner == ReentrantReadWriteLock.class;
    }

    private boolean isOpen() {
        return !closed && pause.isDone();
    }

    private void dropAll() {
        List.copyOf(entries.keySet()).forEach(this::drop);
    }

    private void drop(String id) {
        take(id).ifPresent(entry -> entry.run.drop());
    }

    private synchronized Optional<Entry> take(String id) {
        Optional<Entry> entry = Optional.ofNullable(entries.remove(id));
        BYTES.addAndGet(-entry.map(Entry::bytes).orElse(0L));
        return entry;
    }

    private synchronized Decided keep(Replay run, String token, Decision decision) {
        Entry entry = new Entry(run, token, run.weightBytes());
        if (!(decision instanceof Decision.Proceed) || entry.bytes > MAX_BYTES || !isOpen()) {
            run.drop();
        }
        if (run.isParked()) {
            drop(run.workflowId);
            entries.put(run.workflowId, entry);
            BYTES.addAndGet(entry.bytes);
            run.onWake(() -> forget(entry));
        }
        while (entries.size() > MAX_RUNS || (BYTES.get() > MAX_BYTES && !entries.isEmpty())) {
            drop(entries.firstEntry().getKey());
        }
        return new Decided(decision, run.isParked());
    }

    private synchronized void forget(Entry entry) {
        if (entries.remove(entry.run.workflowId, entry)) {
            BYTES.addAndGet(-entry.bytes);
        }
    }
}
