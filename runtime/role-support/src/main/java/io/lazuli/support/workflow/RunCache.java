package io.lazuli.support.workflow;

import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Keeps the runs of long histories parked at their waits, so that an episode costs only what is new in it. A run goes on only
 * with the episode that follows its own recorded answer. Any thread.
 */
public final class RunCache {

    /** A shorter history is replayed in less time than a thread is worth. */
    public static final int USUAL_MIN_EVENTS = 64;

    private static final int MAX_RUNS = 256;
    private static final long MAX_BYTES = Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 8);
    /** What an event or an action takes of the heap beside its payload. */
    private static final int OBJECT_BYTES = 100;
    private static final long MAX_SLEEPING_MILLIS = 5_000;
    private static final long MAX_AT_WORK_MILLIS = 120_000;

    /** @param cached whether the run can go on with the next episode, once the hub has recorded this decision */
    public record Decided(Decision decision, boolean cached) {}

    /** @param token of the episode that the run has answered last */
    private record Entry(Replay run, String token, long bytes) {}

    private final WorkflowCode code;
    /** By the workflow's id; the one that has waited longest comes first. Guarded by this object, as the next two. */
    private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();
    private long bytes;
    private int minEvents;

    /** @param minEvents a run with a shorter history is not cached */
    public RunCache(WorkflowCode code, int minEvents) {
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

    /** Drops all runs, and caches none any more. */
    public synchronized void close() {
        minEvents = Integer.MAX_VALUE;
        List.copyOf(entries.values()).forEach(entry -> entry.run.drop());
    }

    synchronized int size() {
        return entries.size();
    }

    synchronized boolean takes(Episode episode) {
        return episode.past().size() + episode.fresh().size() >= minEvents;
    }

    long idleMillis(boolean atWork) {
        return atWork ? MAX_AT_WORK_MILLIS : MAX_SLEEPING_MILLIS;
    }

    /** Code that keeps a lock through a wait works as long as each wait leaves the code. So it must do without a cache. */
    synchronized void noteSlowRun(Thread thread) {
        if (!entries.isEmpty() && (thread.getState() == Thread.State.BLOCKED || thread.getState() == Thread.State.WAITING)
                && Replay.isBlockedInRoleCode(thread.getStackTrace())) {
            code.context.logger().log(Level.WARNING, "the code of a workflow blocks" + Replay.placeIn(thread.getStackTrace())
                    + ", perhaps on a lock of one that waits; this instance replays all histories from their start from now on");
            close();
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

    private synchronized Optional<Entry> take(String id) {
        Optional<Entry> entry = Optional.ofNullable(entries.remove(id));
        bytes -= entry.map(Entry::bytes).orElse(0L);
        return entry;
    }

    private synchronized Decided keep(Replay run, String token, Decision decision) {
        Entry entry = new Entry(run, token, run.weightBytes());
        if (!(decision instanceof Decision.Proceed) || entry.bytes > MAX_BYTES || minEvents == Integer.MAX_VALUE) {
            run.drop();
        }
        if (run.isParked()) {
            take(run.workflowId).ifPresent(other -> other.run.drop());
            entries.put(run.workflowId, entry);
            bytes += entry.bytes;
            run.onWake(() -> forget(entry));
        }
        while (entries.size() > MAX_RUNS || bytes > MAX_BYTES) {
            take(entries.firstEntry().getKey()).ifPresent(oldest -> oldest.run.drop());
        }
        return new Decided(decision, run.isParked());
    }

    private synchronized void forget(Entry entry) {
        if (entries.remove(entry.run.workflowId, entry)) {
            bytes -= entry.bytes;
        }
    }
}
