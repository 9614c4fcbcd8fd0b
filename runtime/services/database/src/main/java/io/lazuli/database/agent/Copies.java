package io.lazuli.database.agent;

import io.lazuli.database.copy.CopyRecord;
import io.lazuli.database.engine.Engines;
import io.lazuli.database.engine.Seed;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.LocalCopies;
import io.lazuli.database.model.LocalLogs;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Order;
import io.lazuli.database.plan.Report;
import io.lazuli.database.plan.Report.Intent;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.service.NodePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The copies of a storage node. They outlive a restart of its agent, so that is no reason for a failover. Any thread. */
public final class Copies implements LocalCopies, LocalLogs, AutoCloseable {

    /** Of a directory that is being erased. */
    static final String TRASH_SUFFIX = ".erased";

    private static final Logger LOG = LoggerFactory.getLogger(Copies.class);
    private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(20);

    private final NodePlace place;
    private final Path directory;
    private final long reserveBytes;
    private final CopyWorker.Dependencies dependencies;
    private final Map<String, CopyWorker> workers = new ConcurrentHashMap<>();
    /** The primaries of a node that leaves, by their ids. */
    private final Map<String, CompletableFuture<Void>> handOvers = new ConcurrentHashMap<>();
    private volatile Consumer<String> listener = id -> { };
    private volatile long cloudStopsUntilNanos;
    private volatile Optional<Intent> lastIntent = Optional.empty();
    private boolean stopped;

    /** @param reserveBytes the store's, on the disk of the node's directory */
    public Copies(NodePlace place, Engines engines, long reserveBytes, Clock clock) throws IOException {
        this.place = place;
        this.reserveBytes = reserveBytes;
        this.directory = place.directory().resolve(CopyRecord.DIRECTORY);
        this.cloudStopsUntilNanos = clock.nanos();
        DiskPressureMonitor disk =
                new DiskPressureMonitor(DataDisk.of(Files.isDirectory(directory) ? directory : place.directory()), reserveBytes);
        this.dependencies = new CopyWorker.Dependencies(
                place.facts().raftAddress().orElseThrow(), engines, disk, this::host, clock, id -> listener.accept(id));
    }

    /** Takes up the copies that are on the disk. It blocks. */
    public void open() throws IOException {
        for (Path entry : DurableFiles.listIfPresent(directory)) {
            String name = entry.getFileName().toString();
            if (name.endsWith(TRASH_SUFFIX)) {
                DurableFiles.deleteTree(entry);
            } else if (!name.endsWith(Seed.SUFFIX)) {
                start(name);
            }
        }
    }

    @Override
    public List<LocalCopy> copies() {
        return workers.values().stream().flatMap(worker -> worker.published().stream().map(last -> {
            Optional<Order> order = worker.order();
            return new LocalCopy(last.definition(), worker.report().orElseThrow().asCopy(
                    order.map(Order::state).orElse(DatabaseState.UNDEFINED), order.map(Order::lagBytes).orElse(-1L)),
                    host().room());
        })).toList();
    }

    @Override
    public List<Log> logs() {
        return workers.entrySet().stream().flatMap(worker -> worker.getValue().published().stream().map(last -> new Log(
                last.definition(), directory.resolve(worker.getKey()),
                last.report().lead().filter(Report.Lead::serving).isPresent(),
                last.report().figures().lsn(), last.report().figures().sizeBytes()))).toList();
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public long spareBytes() throws IOException {
        return dependencies.disk().spareBytes() - reserveBytes;
    }

    /** Returns the free bytes below which the copies run short of space, or 0 if there are no copies. */
    public long neededFreeBytes() {
        return workers.isEmpty() ? 0 : 2 * reserveBytes;
    }

    /** The node is about to stop. Completes when its primaries have moved or cannot, and fails if that takes too long. */
    public CompletionStage<Void> handOver() {
        Intent intent = host().intent() == Intent.STAYS ? Intent.LEAVES : Intent.STOPS_WITH_CLOUD;
        workers.forEach((id, worker) -> {
            if (intent == Intent.LEAVES && worker.hasRole(DatabaseStatus.Role.PRIMARY)) {
                handOvers.put(id, new CompletableFuture<>());
            }
        });
        lastIntent = Optional.of(intent);
        return CompletableFuture.allOf(handOvers.values().toArray(CompletableFuture<?>[]::new))
                .orTimeout(HAND_OVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ends all servers, and starts none afterwards. The first call says how. */
    public synchronized CompletionStage<Void> stop(boolean cleanly) {
        stopped = true;
        return CompletableFuture.allOf(
                workers.values().stream().map(worker -> worker.stop(cleanly)).toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void close() {
        Blocking.await(stop(false));
    }

    /** @param changed is told the id of a copy that has a new report, or has ended */
    void onChange(Consumer<String> changed) {
        listener = changed;
    }

    /** Those that run, by their ids. One that has failed is started again by its next order. */
    Map<String, CopyWorker> workers() {
        workers.values().removeIf(CopyWorker::hasEnded);
        return Collections.unmodifiableMap(workers);
    }

    void obey(Order order) {
        String id = order.state().definition().id();
        if (order.state().wantsCopyOn(place.id().value())) {
            start(id);
        }
        Optional.ofNullable(workers.get(id)).ifPresent(worker -> worker.obey(order));
        if (order.mayLeave() && handOvers.containsKey(id)) {
            handOvers.get(id).complete(null);
        }
    }

    void stopWithCloud(long withinMillis) {
        cloudStopsUntilNanos = dependencies.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(withinMillis);
    }

    /** It may block. */
    void pollDisk() {
        dependencies.disk().poll();
        if (dependencies.disk().pressure() == DiskPressure.FULL) {
            workers.values().forEach(CopyWorker::stopCopying);
        }
    }

    Report.Host host() {
        Intent present = dependencies.clock().nanos() - cloudStopsUntilNanos < 0 ? Intent.STOPS_WITH_CLOUD : Intent.STAYS;
        return new Report.Host(place.id().value(), lastIntent.orElse(present), dependencies.disk().pressure());
    }

    private synchronized void start(String id) {
        if (!ID.matcher(id).matches()) {
            LOG.info("{} in {} is no copy of a database, and is left alone", id, directory);
        } else if (!stopped && !workers.containsKey(id)) {
            CopyWorker worker = new CopyWorker(directory.resolve(id), dependencies);
            workers.put(id, worker);
            worker.start();
        }
    }
}
