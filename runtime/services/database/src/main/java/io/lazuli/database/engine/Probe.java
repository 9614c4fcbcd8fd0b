package io.lazuli.database.engine;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ServerFacts;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.ServerHealth.Cause;
import io.lazuli.database.model.ServerHealth.Fault;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a server that answers can also serve. Primaries and standbys take the same probe, so a fault of all copies
 * shows on all of them. Each probe runs on a thread of its own, because a disk that hangs takes that thread with it. Any thread.
 */
final class Probe {

    private static final Logger LOG = LoggerFactory.getLogger(Probe.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** While the server starts, and after a probe that has not got through. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    /** A probe of many tables takes at most this part of the time. */
    private static final int PAUSE_FACTOR = 20;
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);
    /** Only a login notices that the locale is gone. */
    private static final Duration SESSION_LIFETIME = Duration.ofMinutes(5);
    /** The database does not exist, or does not allow connections. */
    private static final Set<String> STATES_OF_CLOSED = Set.of("3D000", "55000");
    /** An error stops all reloads, unless it is of one value, such as one that waits for a restart. */
    private static final String REFUSED_CONFIGURATION = """
            select coalesce(error, name || ' is overridden') || ' in ' || regexp_replace(coalesce(sourcefile, ''), '.*/', '')
            from pg_file_settings where error <> 'setting could not be applied' and error !~ 'without restarting'
                 or (sourcefile like '%.auto.conf' and name ~* '^(synchronous_|primary_|fsync$|lazuli)')""";
    private static final long NOT_WAITING = Long.MIN_VALUE;

    /** What the primary of one run of the server has put into force. */
    private record Configured(Optional<StartProgress> run, Definition definition) {}

    private record Result(Optional<Fault> fault, long beganNanos, ServerFacts facts) {}

    private final String database;
    private final CopyFiles files;
    private final Postmaster postmaster;
    private final Programs programs;
    private final DataCheck data;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile Result last;
    private volatile Deadline next = new Deadline(Duration.ZERO);
    private volatile boolean hurried;
    private volatile long waitsForDiskSinceNanos = NOT_WAITING;
    private volatile Optional<Configured> configured = Optional.empty();
    /** While it is open, nobody can rename or drop the database. */
    private volatile AdminSession session;
    private Deadline sessionExpiry;
    private String localeLibrary;
    private Optional<String> suspicion = Optional.empty();

    Probe(String database, CopyFiles files, Postmaster postmaster, Programs programs) {
        this.database = database;
        this.files = files;
        this.postmaster = postmaster;
        this.programs = programs;
        data = new DataCheck(
                files, new LostFiles(files), waits -> waitsForDiskSinceNanos = waits ? System.nanoTime() : NOT_WAITING);
        last = new Result(data.lost().fault().map(text -> new Fault(Cause.FILES, text)), System.nanoTime(), ServerFacts.NONE);
    }

    ServerHealth checkup() {
        Optional<StartProgress> run = postmaster.run();
        if (run.isPresent() && (hurried || next.hasPassed()) && running.compareAndSet(false, true)) {
            hurried = false;
            Thread.ofPlatform().daemon().name("database-probe").start(() -> run(run.get()));
        }
        Result result = last;
        long sinceNanos = waitsForDiskSinceNanos;
        Duration timeout = postmaster.config.settings.diskTimeout();
        Optional<Fault> fault = sinceNanos == NOT_WAITING || System.nanoTime() - sinceNanos < timeout.toNanos() ? result.fault()
                : Optional.of(new Fault(Cause.MACHINE, "has waited for its disk for over " + timeout.toSeconds() + " s"));
        return new ServerHealth(fault, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - result.beganNanos()),
                postmaster.config.started, postmaster.refusal(), result.facts());
    }

    void hurry() {
        hurried = true;
    }

    /** From now on this run of the server is a primary, whose probes do the upkeep that needs the users' database. */
    void configured(Definition definition) {
        configured = Optional.of(new Configured(postmaster.run(), definition));
        hurry();
    }

    /** A fault stays until a probe of the next run is passed, unless the next start mends it. */
    void serverHasEnded() {
        data.lost().serverHasEnded();
        forget(Cause.CONFIGURATION);
    }

    void dataAreNew() {
        data.lost().dataAreNew();
        forget(Cause.FILES);
    }

    private synchronized void forget(Cause mended) {
        last = new Result(last.fault().filter(fault -> fault.cause() != mended), last.beganNanos(), last.facts());
        closeSession();
        hurry();
    }

    private void run(StartProgress run) {
        long beganNanos = System.nanoTime();
        Duration pause = RETRY_INTERVAL;
        try {
            Optional<Fault> fault = faultOfDisk();
            if (fault.isEmpty() && !run.isOpen()) {
                return;
            }
            fault = fault.isPresent() ? fault : faultOfServer();
            keep(run, new Result(fault, beganNanos, last.facts()));
            Duration fair = Duration.ofNanos(System.nanoTime() - beganNanos).multipliedBy(PAUSE_FACTOR);
            pause = Collections.min(List.of(MAX_INTERVAL, Collections.max(List.of(INTERVAL, fair))));
            if (session != null && !session.isClosed()) {
                readFacts(run, new Result(fault, beganNanos, ServerFacts.NONE));
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.debug("a probe of {} has not got through", files.directory, e);
        } finally {
            waitsForDiskSinceNanos = NOT_WAITING;
            next = new Deadline(pause);
            running.set(false);
        }
    }

    /** What a probe has seen of a server that has ended meanwhile tells nothing. */
    private synchronized void keep(StartProgress run, Result result) {
        if (postmaster.run().equals(Optional.of(run))) {
            if (!result.fault().equals(last.fault())) {
                LOG.warn("the copy in {} {}", files.directory, result.fault().map(Fault::text).orElse("can serve again"));
            }
            last = result;
        }
    }

    private Optional<Fault> faultOfDisk() throws IOException {
        waitsForDiskSinceNanos = System.nanoTime();
        try (FileChannel file = FileChannel.open(files.probe, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {' '}));
            file.force(false);
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).matches("(?s).*(No space left|quota exceeded).*")) {
                return Optional.of(new Fault(e instanceof NoSuchFileException ? Cause.FILES : Cause.MACHINE,
                        "cannot write to its disk: " + e));
            }
            LOG.debug("the disk of {} is full, which the limit of writes sees to", files.directory, e);
        }
        return data.ofServer().map(text -> new Fault(Cause.FILES, text));
    }

    private Optional<Fault> faultOfServer() throws IOException, InterruptedException {
        try {
            Optional<Fault> fault = data.ofRelations(session()).map(text -> new Fault(Cause.FILES, text));
            suspicion = Optional.empty();
            return fault.isPresent() ? fault : session.texts(REFUSED_CONFIGURATION).stream().findFirst()
                    .map(text -> new Fault(Cause.CONFIGURATION, "refuses its configuration: " + text));
        } catch (IOException e) {
            closeSession();
            return Optional.of(explain(e).orElseThrow(() -> e));
        }
    }

    private Optional<Fault> explain(IOException failure) throws IOException, InterruptedException {
        if (String.valueOf(failure.getMessage()).contains("FATAL: database locale is incompatible with operating system")) {
            return Optional.of(new Fault(Cause.MACHINE, "lacks the locale of the database; install it on that node"));
        }
        Optional<String> before = suspicion;
        suspicion = data.ofFailure(failure);
        if (suspicion.isPresent() && suspicion.equals(before)) {
            return Optional.of(new Fault(Cause.FILES, suspicion.get()));
        }
        try (AdminSession other = postmaster.connect("postgres")) {
            // A database that is being dropped has that limit before its files go.
            for (String oid : other.texts("select oid from pg_database where datname = ? and datconnlimit <> -2", database)) {
                Optional<String> defect = data.ofDatabase(Long.parseLong(oid));
                if (defect.isPresent()) {
                    return Optional.of(new Fault(Cause.FILES, defect.get()));
                }
            }
            if (!STATES_OF_CLOSED.contains(AdminSession.state(failure))
                    || (inForce().isPresent() && Accounts.reopen(other, database))) {
                return Optional.empty();
            }
        }
        return Optional.of(new Fault(Cause.OWNER, "has a database that was closed or dropped from a scratch database"));
    }

    /** It is empty while a newer definition is on its way into force, whose roles the upkeep would take for removed ones. */
    private Optional<Definition> inForce() {
        return configured.filter(known -> known.run().isPresent() && known.run().equals(postmaster.run()))
                .map(Configured::definition).filter(known -> postmaster.config.definition.equals(Optional.of(known)));
    }

    private void readFacts(StartProgress run, Result checked) throws IOException, InterruptedException {
        LocaleVersions locale = LocaleVersions.read(session, localeLibrary);
        Optional<Definition> definition = inForce();
        if (definition.isPresent()) {
            BooleanSupplier isCurrent = () -> inForce().equals(definition);
            try {
                programs.allowExtensions(postmaster.config.allowedExtensions());
                locale.record(session);
                ScratchDatabases.dropUnwanted(session, definition.get(), isCurrent);
                ExtraLogins.reconcile(session, definition.get(), isCurrent);
            } catch (IOException e) {
                LOG.info("the upkeep of the database {} is tried again: {}", database, e.getMessage());
            }
        }
        keep(run, new Result(checked.fault(), checked.beganNanos(),
                FactsQuery.read(session, programs.isSandboxed(), postmaster.config.userConnections(), locale)));
    }

    private AdminSession session() throws IOException, InterruptedException {
        if (session == null || session.isClosed() || sessionExpiry.hasPassed()) {
            localeLibrary = Installations.localeLibrary();
            AdminSession fresh = postmaster.connect(database);
            closeSession();
            session = fresh;
            sessionExpiry = new Deadline(SESSION_LIFETIME);
        }
        return session;
    }

    private void closeSession() {
        AdminSession present = session;
        if (present != null) {
            present.close();
        }
    }
}
