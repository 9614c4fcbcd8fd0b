package io.lazuli.host.program;

import io.lazuli.host.code.Errors;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.session.OpenSession;
import io.lazuli.host.session.Session;
import io.lazuli.host.session.SessionEntry;
import io.lazuli.host.session.SessionRegistry;
import io.lazuli.host.session.SystemCalls;
import io.lazuli.host.session.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The sessions of one run of a program. Each has a thread of its own. */
final class RunSessions implements SessionRegistry.Target {

    private static final Logger LOG = LoggerFactory.getLogger(RunSessions.class);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);
    /** The kernel kills the sessions of a container before the node hears of its end. */
    private static final long END_NOTICE_MILLIS = 500;

    /** Where the sessions of a program run. Any thread; blocks. */
    interface Site {

        /** @param command empty for the program's own */
        SessionEntry enter(List<String> command, OpenSession session) throws IOException;
    }

    private final Machine machine;
    private final Site site;
    private final Process program;
    private final ResourceConsumer consumer;
    private final RunVolumes volumes;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private volatile boolean ending;

    RunSessions(Machine machine, Site site, Process program, ResourceConsumer consumer, RunVolumes volumes) {
        this.machine = machine;
        this.site = site;
        this.program = program;
        this.consumer = consumer;
        this.volumes = volumes;
    }

    @Override
    public void exec(List<String> command, OpenSession session) {
        Thread thread = Thread.ofPlatform().daemon().name("session " + volumes.spec().key())
                .unstarted(() -> serve(command, session));
        threads.add(thread);
        thread.start();
    }

    private void serve(List<String> command, OpenSession session) {
        try {
            int exitCode = run(command, session);
            if (exitCode == ResourceConsumer.KILLED_CODE && !ending && !session.closed().isDone()) {
                program.waitFor(END_NOTICE_MILLIS, TimeUnit.MILLISECONDS);
            }
            session.ended().complete(new Session.Exit(exitCode, endOfRun().orElse("")));
        } catch (IOException | InterruptedException | RuntimeException e) {
            String reason = endOfRun().orElse(e instanceof IOException ? e.getMessage() : Errors.describe(e));
            LOG.atLevel(e instanceof IOException ? Level.DEBUG : Level.WARN).setCause(e)
                    .log("A session of {} has failed", volumes.spec().key());
            session.refuse("the command cannot start: " + reason);
            session.ended().complete(new Session.Exit(ResourceConsumer.KILLED_CODE, "the session has failed: " + reason));
        } finally {
            threads.remove(Thread.currentThread());
        }
    }

    private int run(List<String> command, OpenSession session) throws IOException, InterruptedException {
        Optional<SystemCalls.Pty> pty = openPty(session);
        try (SessionEntry entry = site.enter(command, session);
                SessionProcess process = new SessionProcess(machine, entry, pty, () -> ending || session.closed().isDone())) {
            session.started().complete(process.start(consumer, volumes));
            return process.awaitExit();
        } finally {
            // It is not closed sooner, because its path would pass to another terminal.
            if (pty.isPresent()) {
                pty.get().finish();
                var unused = session.closed().thenRun(pty.get()::close);
            }
        }
    }

    private static Optional<SystemCalls.Pty> openPty(OpenSession session) throws IOException {
        if (session.terminal().isEmpty()) {
            return Optional.empty();
        }
        Terminal terminal = session.terminal().get();
        return Optional.of(session.calls().openPty(terminal.columns(), terminal.rows()));
    }

    private Optional<String> endOfRun() {
        return consumer.overrun().or(() -> !ending && program.isAlive() ? Optional.empty()
                : Optional.of(volumes.isInstance() ? "the instance has ended" : "the run was stopped"));
    }

    /** Begins to end all. It does not block. */
    void hangUp() {
        ending = true;
    }

    /** Ends all, and waits for that. No {@link #exec} may follow. */
    void end() throws InterruptedException {
        hangUp();
        for (Thread thread : threads) {
            if (!thread.join(END_TIMEOUT)) {
                LOG.warn("A session of {} does not end", volumes.spec().key());
                return;
            }
        }
    }
}
