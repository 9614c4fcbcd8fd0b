package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.HubSettings;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.proto.TaskRequest;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The open work of a hub, its workers, and who has what. Time is counted in the actor's ticks, so a node that was paused
 * condemns nobody.
 *
 * <pre>
 * waiting --{@link #next}--> out --answered--> removed
 *    ^                        |
 *    +------- delayed <-------+ released, not listed by its session, or its worker is gone
 * </pre>
 */
final class Backlog {

    static final long TICK_MILLIS = 100;

    /** A session speaks twice a second. */
    private static final int SILENT_TICKS = 20;
    private static final int LOST_TICKS = 60;
    /** An item that its session does not list by then has not arrived. */
    private static final int ARRIVAL_TICKS = 30;
    /** The activities that a new writer finds wait for so long, because a worker may still run them, or be about to. */
    private static final long ADOPTION_TICKS = SessionNews.MAX_DELIVERY_AGE.toMillis() / TICK_MILLIS + 5;
    /** An episode only computes. One that takes two minutes is offered again. */
    private static final int EPISODE_TICKS = 1_200;
    /** Operations may take long. A batch has ten minutes, and ten seconds more for each of them. */
    private static final int BATCH_TICKS = 6_000;
    private static final int OPERATION_TICKS = 100;
    private static final Backoff REDELIVERY = Backoff.linear(1_000, 60_000);
    /** Of the items of activities that wait in memory. Each counts with its objects. */
    private static final long MAX_CACHED_TASK_BYTES = 16L << 20;
    private static final int TASK_OBJECT_BYTES = 400;

    final CachedRuns cachedRuns = new CachedRuns();

    private final long hub;
    private final long epoch;
    private final NavigableMap<Work.Key, Work> open = new TreeMap<>();
    /** A new worker meets the oldest first. */
    private final Map<Lane.Key, Lane> lanes = new LinkedHashMap<>();
    /** Those with waiting work and a worker. They take turns. */
    private final SequencedSet<Lane> active = new LinkedHashSet<>();
    private final NavigableSet<Work> delayed =
            new TreeSet<>(Comparator.<Work>comparingLong(work -> work.dueTick).thenComparing(work -> work.key));
    private final Map<ActorRef<SessionNews>, Worker> workers = new HashMap<>();
    /** The activities that the worker of an SDK has got, in that order. */
    private final SequencedSet<Work> started = new LinkedHashSet<>();
    private Reserved reserved = Reserved.NOTHING;
    private HubSettings settings = HubSettings.getDefaultInstance();
    private long cachedTaskBytes;
    /** With the batches. */
    private int episodes;
    private int batches;
    private long tick;
    private long lastNumber;

    /** @param hub the number of its partition */
    Backlog(long hub, long epoch) {
        this.hub = hub;
        this.epoch = epoch;
    }

    /** Of workflows. */
    int episodes() {
        return episodes - batches;
    }

    int batches() {
        return batches;
    }

    int tasks() {
        return open.size() - episodes;
    }

    boolean hasWorkers() {
        return !workers.isEmpty();
    }

    /** Null if it is not open. */
    Work find(String id, int taskId) {
        return open.get(new Work.Key(id, taskId));
    }

    /** A view. */
    Collection<Work> tasksOf(String id) {
        return open.subMap(new Work.Key(id, 0), true, new Work.Key(id, Integer.MAX_VALUE), true).values();
    }

    /** The lease of this token, or null. */
    Lease leaseOf(String token) {
        return WorkToken.parse(token).map(parsed -> find(parsed.id(), parsed.taskId())).map(work -> work.lease)
                .filter(lease -> lease.token.equals(token)).orElse(null);
    }

    /** Adds the workflow's next episode, or moves it to the lane that it needs now. A lease goes on. */
    void putEpisode(String id, OpenEpisode episode) {
        Work work = find(id, WorkToken.EPISODE);
        Lane.Key key = Lane.Key.of(episode);
        if (work == null) {
            enqueue(add(new Work(id, episode), key));
        } else if (!work.lane.key.equals(key)) {
            boolean waited = work.lane.waiting.contains(work);
            leaveLane(work);
            joinLane(work, key);
            if (waited) {
                enqueue(work);
            }
        }
    }

    /** @param request null if the worker's node is to read it from the rows */
    void addTask(Work.Key key, OpenTask task, TaskRequest request) {
        Work work = add(new Work(key, task), Lane.Key.of(task));
        work.request = request;
        cachedTaskBytes += request == null ? 0 : work.bytes + TASK_OBJECT_BYTES;
        enqueue(work);
    }

    boolean cachesMoreTasks() {
        return cachedTaskBytes < MAX_CACHED_TASK_BYTES;
    }

    /** The item of a small activity, once. Otherwise null. */
    TaskRequest takeRequest(Work work) {
        TaskRequest request = work.request;
        work.request = null;
        cachedTaskBytes -= request == null ? 0 : work.bytes + TASK_OBJECT_BYTES;
        return request;
    }

    /** Of a former writer. */
    void addFoundTask(Work.Key key, OpenTask task) {
        delay(add(new Work(key, task), Lane.Key.of(task)), ADOPTION_TICKS);
    }

    /** Removes the episode of a workflow or the batch of an entity, if one is open. */
    void removeEpisode(String id) {
        Optional.ofNullable(find(id, WorkToken.EPISODE)).ifPresent(this::remove);
    }

    void remove(Work work) {
        endLease(work);
        takeRequest(work);
        started.remove(work);
        delayed.remove(work);
        leaveLane(work);
        open.remove(work.key);
        episodes -= work.isEpisode() ? 1 : 0;
        batches -= work.isBatch() ? 1 : 0;
    }

    /** Leases the next waiting work that a worker has room for. Null if there is none. */
    Lease next(long nowMillis) {
        for (Lane lane : active) {
            Work work = lane.waiting.getFirst();
            Worker caching = work.isEpisode() ? cachedRuns.workerOf(work.key.id()) : null;
            Worker worker = caching != null && caching.hasRoomFor(work) && lane.workers.contains(caching) ? caching
                    : lane.freeWorker(work);
            if (worker != null) {
                lane.waiting.removeFirst();
                active.remove(lane);
                review(lane);
                Lease lease = lease(work, worker,
                        new WorkToken(hub, epoch, ++lastNumber, work.execution, work.key.taskId(), work.key.id()).toString(),
                        nowMillis);
                lease.alone = lane.key.suspect();
                return lease;
            }
        }
        return null;
    }

    /** Counts the item of an episode against its worker's window. */
    void weigh(Lease lease, long bytes) {
        lease.worker.bytes += bytes - lease.bytes;
        lease.bytes = bytes;
    }

    void sent(Lease lease) {
        lease.sentTick = tick;
    }

    /** The work is offered again: at once after its first delivery, unless the worker has refused it. */
    void release(Lease lease, boolean refused) {
        Work work = lease.work;
        endLease(work);
        int failures = refused ? work.deliveries : work.deliveries - 1;
        if (failures == 0) {
            work.lane.waiting.addFirst(work);
            review(work.lane);
        } else {
            delay(work, REDELIVERY.delayMillis(failures) / TICK_MILLIS);
        }
    }

    /** The worker lacks the entity of this batch, and gets no more of that name. */
    void releaseUnknown(Lease lease) {
        if (lease.worker.unknownEntities.size() >= WorkerProfile.MAX_FILTERS) {
            release(lease, true);
            return;
        }
        lease.worker.unknownEntities.add(lease.work.lane.key.name());
        requeue(lease);
        findWorkers(lease.work.lane);
    }

    /** The work is offered again at once, and this delivery does not count. */
    void requeue(Lease lease) {
        Work work = lease.work;
        endLease(work);
        work.deliveries--;
        work.lastWorker = 0;
        work.lane.waiting.addFirst(work);
        review(work.lane);
    }

    /** The activity may be a suspect now. */
    void releaseAfterCrash(Lease lease) {
        Work work = lease.work;
        Lane.Key key = Lane.Key.of(work.row());
        endLease(work);
        leaveLane(work);
        joinLane(work, key);
        enqueue(work);
    }

    /** Takes the next activity that has passed the hub's timeout. Null if there is none. */
    Work takeTimedOut(long nowMillis) {
        long timeoutMillis = settings.getStepTimeoutMillis();
        return timeoutMillis == 0 || started.isEmpty() || nowMillis - started.getFirst().startedMillis < timeoutMillis ? null
                : started.removeFirst();
    }

    /** Leases go on. */
    void configure(HubSettings now) {
        settings = now;
        lanes.values().forEach(this::findWorkers);
    }

    /** Leases go on. */
    void reserve(Reserved now) {
        if (!now.equals(reserved)) {
            reserved = now;
            lanes.values().forEach(this::findWorkers);
        }
    }

    boolean serves(Worker worker, Lane.Key lane) {
        return worker.profile.serves(lane, reserved, settings.getMaxItemMib())
                && !(lane.entities() && worker.unknownEntities.contains(lane.name()));
    }

    boolean takes(ActorRef<SessionNews> session) {
        return workers.size() < WorkflowLimits.MAX_WORKERS || workers.containsKey(session);
    }

    /**
     * Brings the leases of a worker in line with what its session holds.
     *
     * @return the tokens that need no answer
     */
    List<String> sync(HubRequest.Sync sync, long nowMillis) {
        if (!workers.containsKey(sync.session())) {
            workers.put(sync.session(), join(sync.session(), sync.profile(), nowMillis));
        }
        Worker worker = workers.get(sync.session());
        // The Java SDK runs one item after the other. An activity that waits in it would use up its timeout there.
        boolean queues = sync.profile().loneSignals() && settings.getStepTimeoutMillis() > 0;
        worker.profile = queues ? sync.profile().withWindow(sync.profile().maxEpisodes(), 1) : sync.profile();
        worker.heardTick = tick;
        worker.syncNanos = sync.sentNanos();
        worker.silent = false;
        Set<String> held = new HashSet<>(sync.held());
        worker.leases.values().stream().filter(lease -> isLost(lease, held)).toList().forEach(lease -> release(lease, false));
        return held.stream().filter(token -> !worker.leases.containsKey(token) && !adopt(worker, token, nowMillis)).toList();
    }

    void leave(ActorRef<SessionNews> session) {
        Worker worker = workers.remove(session);
        if (worker != null) {
            worker.process.workers.remove(worker);
            List.copyOf(worker.leases.values()).forEach(lease -> release(lease, false));
            lanes.values().stream().filter(lane -> lane.workers.contains(worker)).toList().forEach(lane -> {
                lane.workers.remove(worker);
                review(lane);
            });
        }
    }

    void tick() {
        tick++;
        cachedRuns.tick();
        while (!delayed.isEmpty() && delayed.getFirst().dueTick <= tick) {
            enqueue(delayed.removeFirst());
        }
        for (Worker worker : List.copyOf(workers.values())) {
            worker.silent = tick - worker.heardTick > SILENT_TICKS;
            if (tick - worker.heardTick > LOST_TICKS) {
                leave(worker.session);
            }
        }
    }

    HubReply.Overview overview(boolean paused) {
        return new HubReply.Overview(paused, workers.size(), episodes(), tasks(), lanes.values().stream().map(Lane::view)
                .sorted(Comparator.comparingLong(lane -> lane.oldestMillis() == 0 ? Long.MAX_VALUE : lane.oldestMillis()))
                .limit(HubReply.Overview.MAX_LANES).toList());
    }

    List<HubReply.WorkerView> workerViews() {
        return workers.values().stream().sorted(Comparator.comparingLong(worker -> worker.number)).map(Worker::view).toList();
    }

    List<HubReply.WorkView> workOf(String id) {
        return Stream.concat(Stream.ofNullable(find(id, WorkToken.EPISODE)), tasksOf(id).stream())
                .map(work -> new HubReply.WorkView(work.key.taskId(), work.lease == null ? 0 : work.lease.sinceMillis,
                        work.deliveries, !work.lane.workers.isEmpty(), work.lane.key.large(),
                        work.lease == null ? "" : work.lease.worker.profile.label(), work.crashes))
                .toList();
    }

    private boolean isLost(Lease lease, Set<String> held) {
        long age = tick - lease.sentTick;
        // The Java SDK runs one item after the other, so its episodes wait behind its activities.
        boolean queued = lease.worker.profile.loneSignals() && lease.worker.leases.size() > lease.worker.episodes;
        boolean overdue = lease.work.isEpisode() && age > (lease.batch == null ? EPISODE_TICKS : batchTicks(lease));
        return (age > ARRIVAL_TICKS && !held.contains(lease.token)) || (overdue && !queued);
    }

    /**
     * No SDK repeats an answer that a proxy has lost, and an old one drops a batch without a word. Each delivery has more time,
     * so that a slow operation ends at last.
     */
    private static long batchTicks(Lease lease) {
        long ticks = lease.worker.knowsBatches()
                ? BATCH_TICKS + OPERATION_TICKS * lease.batch.operations().size() : EPISODE_TICKS;
        return ticks * lease.work.deliveries;
    }

    /** An activity that a former writer has handed out, or that was taken from a silent worker, goes on where it runs. */
    private boolean adopt(Worker worker, String token, long nowMillis) {
        Work work = WorkToken.parse(token).filter(parsed -> parsed.hub() == hub && !parsed.isEpisode()).map(parsed -> {
            Work found = find(parsed.id(), parsed.taskId());
            return found != null && found.execution == parsed.execution() ? found : null;
        }).orElse(null);
        if (work == null || work.lease != null) {
            return false;
        }
        delayed.remove(work);
        work.lane.waiting.remove(work);
        review(work.lane);
        sent(lease(work, worker, token, nowMillis));
        return true;
    }

    private Worker join(ActorRef<SessionNews> session, WorkerProfile profile, long nowMillis) {
        WorkerProcess process = workers.values().stream()
                .filter(other -> profile.isRole() && !profile.process().isEmpty()
                        && profile.process().equals(other.profile.process()))
                .map(other -> other.process).findAny().orElseGet(WorkerProcess::new);
        Worker worker = new Worker(++lastNumber, session, profile, process, nowMillis);
        process.workers.add(worker);
        lanes.values().stream().filter(lane -> serves(worker, lane.key)).forEach(lane -> {
            lane.workers.add(worker);
            review(lane);
        });
        return worker;
    }

    private Lease lease(Work work, Worker worker, String token, long nowMillis) {
        Lease lease = new Lease(work, worker, token, nowMillis);
        work.lease = lease;
        work.deliveries++;
        work.lastWorker = worker.number;
        worker.leases.put(token, lease);
        worker.episodes += work.isEpisode() ? 1 : 0;
        worker.batches += work.isBatch() ? 1 : 0;
        worker.process.suspects += work.lane.key.suspect() ? 1 : 0;
        if (!work.isEpisode() && !worker.profile.isRole() && work.startedMillis == 0) {
            work.startedMillis = nowMillis;
            started.add(work);
        }
        weigh(lease, work.bytes);
        return lease;
    }

    private void endLease(Work work) {
        Lease lease = work.lease;
        if (lease != null) {
            weigh(lease, 0);
            lease.worker.leases.remove(lease.token);
            lease.worker.episodes -= work.isEpisode() ? 1 : 0;
            lease.worker.batches -= work.isBatch() ? 1 : 0;
            lease.worker.process.suspects -= work.lane.key.suspect() ? 1 : 0;
            work.lease = null;
        }
    }

    private Work add(Work work, Lane.Key lane) {
        open.put(work.key, work);
        episodes += work.isEpisode() ? 1 : 0;
        batches += work.isBatch() ? 1 : 0;
        joinLane(work, lane);
        return work;
    }

    private void joinLane(Work work, Lane.Key key) {
        work.lane = lanes.computeIfAbsent(key, first -> {
            Lane lane = new Lane(key);
            findWorkers(lane);
            return lane;
        });
        work.lane.open++;
    }

    private void findWorkers(Lane lane) {
        lane.workers.clear();
        workers.values().stream().filter(worker -> serves(worker, lane.key)).forEach(lane.workers::add);
        review(lane);
    }

    private void leaveLane(Work work) {
        work.lane.waiting.remove(work);
        review(work.lane);
        if (--work.lane.open == 0) {
            lanes.remove(work.lane.key);
        }
    }

    private void enqueue(Work work) {
        work.lane.waiting.add(work);
        review(work.lane);
    }

    private void delay(Work work, long ticks) {
        work.dueTick = tick + ticks;
        delayed.add(work);
    }

    private void review(Lane lane) {
        if (lane.waiting.isEmpty() || lane.workers.isEmpty()) {
            active.remove(lane);
        } else {
            active.add(lane);
        }
    }
}
