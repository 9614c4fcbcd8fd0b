package io.lazuli.host.process;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.code.CodeEvents;
import io.lazuli.host.code.CodeRunner;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.InstanceCode;
import io.lazuli.host.code.PeerBoard;
import io.lazuli.host.code.RoleOutput;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.process.RoleHostMessage.CodeEnded;
import io.lazuli.host.process.RoleHostMessage.CodeHung;
import io.lazuli.host.process.RoleHostMessage.CodeReady;
import io.lazuli.host.process.RoleHostMessage.Configure;
import io.lazuli.host.process.RoleHostMessage.EndCode;
import io.lazuli.host.process.RoleHostMessage.Heartbeat;
import io.lazuli.host.process.RoleHostMessage.Peers;
import io.lazuli.host.process.RoleHostMessage.StartCode;
import io.lazuli.host.process.RoleHostMessage.StopCode;
import io.lazuli.host.process.RoleHostMessage.ToRoleHost;
import io.lazuli.host.process.RoleHostMessage.Up;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A role host: the process in which the instances of one role on one node run, started by the node and told what to
 * do over its standard streams. It owns nothing that outlives it, and it does not outlive its node: it ends at once when
 * its standard input ends, or when the node's process is gone. In a sandbox the kernel sees to the latter.
 *
 * <p>Standard output is the node's alone; what role code prints is routed to its instance's log, or else to standard
 * error, which the node keeps in {@code <role>.host.log}.
 */
public final class RoleHostMain {

    /** The node does not distinguish it from others; it is for people who look at exit codes. */
    static final int EXIT_ORPHANED = 10;

    private final OutputStream toNode;
    private final boolean sandboxed;
    /** Fair, so that much logging does not keep the heartbeats out. */
    private final ReentrantLock writing = new ReentrantLock(true);
    private final RoleActors actors = new RoleActors();
    private final PeerBoard peers = new PeerBoard();
    private final Map<InstanceKey, RunningCode> running = new HashMap<>();
    private final LibraryLogLevels logLevels = new LibraryLogLevels(System.err);
    private final CodeRunner runner;
    /** A process that a job starts may leave half a line on standard output, which would hide the job's end. */
    private volatile String beforeMessage;

    private record RunningCode(long run, InstanceCode code) {}

    private RoleHostMain(Configure configure, OutputStream toNode) {
        this.toNode = toNode;
        this.sandboxed = configure.nodePid() == Configure.SANDBOXED;
        this.beforeMessage = configure.relaysLogs() ? "\n" : "";
        this.runner = new CodeRunner(
                configure.relaysLogs() ? this::relayedLog : new InstanceLogs(configure.logDirectory(), configure.logMaxBytes())::of,
                peers, new QueueClient(configure.access(), configure.queue()));
    }

    private InstanceLog relayedLog(InstanceKey key) {
        return InstanceLog.relayedTo((level, text) -> tell(new RoleHostMessage.Logged(key.index(), level, text)));
    }

    public static void main(String[] args) throws IOException {
        LineReader fromNode = new LineReader(new FileInputStream(FileDescriptor.in), RoleHostLine.MAX_LINE_BYTES);
        RoleOutput.install(new FileOutputStream(FileDescriptor.err));
        String first = fromNode.next();
        if (first == null || !(RoleHostLine.read(first).orElse(null) instanceof Configure configure)) {
            throw new IllegalStateException("a role host is started by a node and told by it what to do");
        }
        new RoleHostMain(configure, new FileOutputStream(FileDescriptor.out)).serve(configure, fromNode);
    }

    private void serve(Configure configure, LineReader fromNode) throws IOException {
        Thread.ofPlatform().daemon().name("heartbeat").start(() -> beat(configure));
        tell(new Up());
        for (String line = fromNode.next(); line != null; line = fromNode.next()) {
            Optional<RoleHostMessage> message = RoleHostLine.read(line);
            if (message.isPresent() && message.get() instanceof ToRoleHost order) {
                obey(order);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private void obey(ToRoleHost order) {
        switch (order) {
            case Configure again -> throw new IllegalStateException("configured twice");
            case StartCode start -> start(start.code());
            case StopCode stop -> code(stop.key(), stop.run()).ifPresent(InstanceCode::stop);
            case EndCode end -> code(end.key(), end.run()).ifPresent(InstanceCode::end);
            case Peers all -> peers.set(all.peers());
        }
    }

    private void start(CodeSpec spec) {
        beforeMessage = spec.kind() == RoleKind.JOB ? "\n" : beforeMessage;
        logLevels.apply(spec.jars().jar());
        CodeEvents events = new CodeEvents() {
            @Override
            public void ready() {
                tell(new CodeReady(spec.key(), spec.run()));
            }

            @Override
            public void problem(String error) {
                tell(new RoleHostMessage.CodeProblem(spec.key(), spec.run(), error));
            }

            @Override
            public void blocked(String keys) {
                tell(new RoleHostMessage.CodeBlocked(spec.key(), spec.run(), keys));
            }

            @Override
            public void hung() {
                tell(new CodeHung(spec.key(), spec.run()));
            }

            @Override
            public void ended(String error, boolean givenUp, int exitCode) {
                tell(new CodeEnded(spec.key(), spec.run(), error, givenUp, exitCode));
                if (sandboxed) {
                    Thread.ofVirtual().start(() -> remove(spec.place().workDirectory()));
                }
            }
        };
        running.put(spec.key(), new RunningCode(spec.run(), runner.start(spec, events, actors::spawn)));
    }

    /** The node removes nothing in a sandbox while that runs. */
    private static void remove(Path workDirectory) {
        try {
            WorkDirectories.remove(workDirectory);
        } catch (IOException | UncheckedIOException e) {
            System.err.println("The working directory stays until the role host ends: " + e);
        }
    }

    private Optional<InstanceCode> code(InstanceKey key, long run) {
        return Optional.ofNullable(running.get(key)).filter(code -> code.run() == run).map(RunningCode::code);
    }

    private void tell(RoleHostMessage message) {
        byte[] line = (beforeMessage + RoleHostLine.write(message) + "\n").getBytes(StandardCharsets.UTF_8);
        writing.lock();
        try {
            toNode.write(line);
        } catch (IOException e) {
            Runtime.getRuntime().halt(EXIT_ORPHANED);
        } finally {
            writing.unlock();
        }
    }

    /** On a platform thread, so that busy role code, which has the virtual ones, does not look like a hung process. */
    private void beat(Configure configure) {
        Optional<ProcessHandle> node = sandboxed ? Optional.empty() : ProcessHandle.of(configure.nodePid());
        while (sandboxed || (node.isPresent() && node.get().isAlive())) {
            tell(new Heartbeat());
            try {
                Thread.sleep(configure.heartbeatIntervalMillis());
            } catch (InterruptedException e) {
                break;
            }
        }
        Runtime.getRuntime().halt(EXIT_ORPHANED);
    }
}
