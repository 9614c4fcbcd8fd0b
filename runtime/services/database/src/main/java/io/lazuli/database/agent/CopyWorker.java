package io.lazuli.database.agent;

import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.copy.CopyEnvironment;
import io.lazuli.database.copy.CopyReconciler;
import io.lazuli.database.copy.CopyRecord;
import io.lazuli.database.engine.Engines;
import io.lazuli.database.engine.Seed;
import io.lazuli.database.model.DatabaseStatus.Role;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.plan.Order;
import io.lazuli.database.plan.Report;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.files.CheckedLine;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.pacing.Backoff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of one copy. It takes its reconciler's steps, which block, and ends when the copy is erased or the node stops. */
final class CopyWorker implements CopyEnvironment {

    private static final Logger LOG = LoggerFactory.getLogger(CopyWorker.class);
    private static final long STEP_MILLIS = 500;
    private static final long QUICK_STEP_MILLIS = 20;
    /** Writers are stopped only by a step. */
    private static final long FULL_DISK_STEP_MILLIS = 100;
    /** After a new state or role, steps are quick for at most so long. */
    private static final long QUICK_PERIOD_MILLIS = 3_000;
    private static final Backoff AFTER_FAILURE = Backoff.exponential(100, 5_000);
    private static final int MAX_LOG_READS = 4;
    private static final String VOTER_FILE = "voter-name";
    private static final SecureRandom RANDOM = new SecureRandom();

    /**
     * @param voterName of the node in the store. It moves to another address only by a person's word
     * @param changed is told the id after each new report, and at the thread's end
     */
    record Dependencies(String voterName,
            Engines engines, DiskPressureMonitor disk, Supplier<Report.Host> host, Clock clock, Consumer<String> changed) {}

    record Published(Definition definition, Report report) {}

    private enum End { NONE, CLEAN, ABRUPT }

    private final String id;
    private final Path directory;
    private final Dependencies dependencies;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Semaphore logReads = new Semaphore(MAX_LOG_READS);
    private final ReplicationWaits waits = new ReplicationWaits(wakeUps::release);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread thread;
    private volatile Optional<Order> order = Optional.empty();
    private volatile Optional<Published> published = Optional.empty();
    private volatile End end = End.NONE;
    private volatile long changedAtMillis;
    /** The order of the step under way, guarded by this. The thread is interrupted only during a step. */
    private Optional<Order> stepping = Optional.empty();
    private Optional<CopyReconciler> reconciler = Optional.empty();
    /** The reconciler's, for the calls that any thread may make. */
    private volatile Optional<Server> server = Optional.empty();

    CopyWorker(Path directory, Dependencies dependencies) {
        this.id = directory.getFileName().toString();
        this.directory = directory;
        this.dependencies = dependencies;
        this.thread = Thread.ofVirtual().name("database-" + id).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    Optional<Published> published() {
        return published;
    }

    Optional<Report> report() {
        return published.map(last -> last.report().on(host(), server.map(Server::checkup).orElse(ServerHealth.NONE)));
    }

    Optional<Order> order() {
        return order;
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    /** A step that may wait for a former primary is given up. */
    synchronized void obey(Order next) {
        if (order.filter(last -> next.state().revision() < last.state().revision()).isPresent()) {
            return;
        }
        boolean news = order.filter(next::demandsTheSameAs).isEmpty();
        order = Optional.of(next);
        boolean needsPrimary = !hasRole(Role.PRIMARY) && !hasRole(Role.STANDBY);
        interruptIf(step -> !next.state().wantsCopyOn(host().node())
                || (needsPrimary && step.upstream().isPresent() && step.state().term().epoch() < next.state().term().epoch()));
        if (news) {
            changedAtMillis = nowMillis();
            wakeUps.release();
        }
    }

    void awaitReplicated(AgentRequest.AwaitReplicated request) {
        waits.add(request, server.map(Server::cancelledWaits), () -> leads(request.epoch()));
    }

    private boolean leads(long epoch) {
        return published.filter(last -> last.report().epoch() == epoch && last.report().lead().isPresent()).isPresent();
    }

    void readLog(AgentRequest.ReadLog request) {
        if (server.isEmpty() || !logReads.tryAcquire()) {
            request.replyTo().tell(new AgentRequest.LogRead(List.of(), "its copy starts, or its disk is busy"));
            return;
        }
        Thread.startVirtualThread(() -> {
            try {
                request.replyTo().tell(new AgentRequest.LogRead(server.orElseThrow().log(request.maxEntries()), ""));
            } catch (IOException e) {
                LOG.warn("the log in {} cannot be read", directory, e);
                request.replyTo().tell(new AgentRequest.LogRead(List.of(), e.toString()));
            } finally {
                logReads.release();
            }
        });
    }

    /** A base backup must not take the store's reserve. */
    void stopCopying() {
        interruptIf(step -> hasRole(Role.COPYING));
    }

    /** Completes when the server has ended. The first call says how. */
    synchronized CompletableFuture<Void> stop(boolean cleanly) {
        if (end == End.NONE) {
            end = cleanly ? End.CLEAN : End.ABRUPT;
            interruptIf(step -> true);
            wakeUps.release();
        }
        return ended;
    }

    boolean hasRole(Role role) {
        return published.filter(last -> last.report().role() == role).isPresent();
    }

    private synchronized void interruptIf(Predicate<Order> outdated) {
        if (stepping.filter(outdated).isPresent()) {
            stepping = Optional.empty();
            thread.interrupt();
        }
    }

    private void run() {
        try {
            int failures = 0;
            while (end == End.NONE) {
                failures = turn(failures == 0) ? 0 : failures + 1;
                wakeUps.tryAcquire(pauseMillis(failures), TimeUnit.MILLISECONDS);
                wakeUps.drainPermits();
            }
            if (reconciler.isPresent()) {
                reconciler.get().close(end == End.CLEAN);
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.warn("the server in {} was not stopped in order", directory, e);
        } finally {
            ended.complete(null);
            dependencies.changed().accept(id);
        }
    }

    private long pauseMillis(int failures) {
        if (failures > 0) {
            return hasRole(Role.PRIMARY) ? STEP_MILLIS : AFTER_FAILURE.delayMillis(failures);
        }
        boolean changing = reconciler.filter(CopyReconciler::isSettled).isEmpty()
                && nowMillis() - changedAtMillis < QUICK_PERIOD_MILLIS;
        if (changing || !waits.isEmpty()) {
            return QUICK_STEP_MILLIS;
        }
        return order.filter(last -> last.room() == DiskPressure.FULL).isPresent() ? FULL_DISK_STEP_MILLIS : STEP_MILLIS;
    }

    /** Returns whether it has succeeded. */
    private boolean turn(boolean logsFailure) {
        try {
            Optional<Order> newest = order;
            if (reconciler.isEmpty()) {
                reconciler = CopyReconciler.open(this, newest, this::openServer);
            }
            if (reconciler.isPresent() && newest.filter(reconciler.get()::isDismissedBy).isPresent()) {
                erase(reconciler.get());
            }
            return reconciler.isEmpty() || step(reconciler.get(), newest);
        } catch (InterruptedException e) {
            LOG.debug("a step in {} was given up", directory);
            return true;
        } catch (IOException | RuntimeException e) {
            if (logsFailure) {
                LOG.warn("the copy of a database in {} cannot be used; it is tried again", directory, e);
            }
            return false;
        }
    }

    private Server openServer(Definition definition) {
        server = Optional.of(
                dependencies.engines().server(directory, definition.name(), definition.majorVersion(), wakeUps::release));
        return server.get();
    }

    private boolean step(CopyReconciler present, Optional<Order> newest) throws InterruptedException {
        waits.beforeStep(nowMillis());
        synchronized (this) {
            if (end != End.NONE) {
                return true;
            }
            stepping = newest;
        }
        try {
            return present.step(newest);
        } finally {
            synchronized (this) {
                stepping = Optional.empty();
                Thread.interrupted();
            }
            waits.afterStep(present, nowMillis());
        }
    }

    /** The directory loses its name first, so that a crash leaves no half copy that looks whole. */
    private void erase(CopyReconciler present) throws IOException, InterruptedException {
        present.close(false);
        Path trash = directory.resolveSibling(id + Copies.TRASH_SUFFIX);
        if (Files.exists(directory)) {
            DurableFiles.deleteTree(trash);
            Files.move(directory, trash);
            DurableFiles.sync(directory.getParent());
        }
        DurableFiles.deleteTree(trash);
        note("is erased");
        reconciler = Optional.empty();
        stop(false);
    }

    /** A copied directory must not vote as its original, whose later commits it lacks. */
    @Override
    public Optional<CopyRecord> load() throws IOException {
        Seed.plant(directory);
        Path file = directory.resolve(VOTER_FILE);
        Optional<String> owner = CheckedLine.read(file);
        if (owner.isEmpty()) {
            DurableFiles.createDirectories(directory);
            CheckedLine.write(file, dependencies.voterName());
        } else if (!owner.get().equals(dependencies.voterName())) {
            throw new IOException("it belongs to the node at " + owner.get()
                    + "; if this is that node, say so in lazuli.cloud.moved, and otherwise delete the directory");
        }
        return CopyRecord.read(directory);
    }

    @Override
    public void save(CopyRecord record) throws IOException {
        record.write(directory);
    }

    @Override
    public boolean hasRoomFor(long sizeBytes) throws IOException {
        long missingBytes = sizeBytes - dependencies.disk().spareBytes();
        try (Stream<Path> files = Files.walk(directory)) {
            return missingBytes <= 0 || files.mapToLong(file -> file.toFile().length()).sum() >= missingBytes;
        }
    }

    @Override
    public Report.Host host() {
        return dependencies.host().get();
    }

    @Override
    public void publish(Definition definition, Report report) {
        Optional<Published> next = Optional.of(new Published(definition, report));
        if (!next.equals(published)) {
            if (!hasRole(report.role())) {
                changedAtMillis = nowMillis();
            }
            published = next;
            dependencies.changed().accept(id);
        }
    }

    @Override
    public String randomWord() {
        return HexFormat.of().toHexDigits(RANDOM.nextLong());
    }

    @Override
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(dependencies.clock().nanos());
    }

    @Override
    public void note(String text) {
        LOG.info("the copy of the database {} on {} {}", published.map(last -> last.definition().name()).orElse(id),
                host().node(), text);
    }
}
