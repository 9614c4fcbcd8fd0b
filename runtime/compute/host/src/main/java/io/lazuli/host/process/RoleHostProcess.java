package io.lazuli.host.process;

import io.lazuli.host.OomScore;
import io.lazuli.host.code.Errors;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.log.Mask;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.room.SandboxKind;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.spec.agent.Exits;
import io.lazuli.spec.conf.IdentityVariables;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The node's end of one role-host process: four small platform threads, which start it and wait for its end, write what it is
 * told, read what it says, and keep its standard error in the role host's log. Its methods return at once; the listener is called by those
 * threads, {@link Listener#exited} last.
 */
final class RoleHostProcess {

    /** Orders that wait to be written; more than this means that the role host does not read them. */
    static final int MAX_WAITING_LINES = 4_096;

    private static final String END = "";
    private static final int MAX_ERROR_LINE_BYTES = 16 << 10;
    private static final long STACK_BYTES = 256 << 10;
    private static final long LAST_WORDS_MILLIS = 2_000;
    /** A terminal or a service manager signals the node and its role hosts together. The node hears it within this time. */
    private static final long SHARED_SIGNAL_MILLIS = 1_000;

    interface Listener {
        void started(long pid);

        void said(RoleHostMessage.FromRoleHost message);

        /**
         * @param why for people
         * @param crashed whether it has ended by itself, for its memory or because it hung, while its node goes on
         */
        void exited(String why, int exitCode, boolean crashed);
    }

    private final RoleHostLaunch launch;
    private final ResourceConsumer occupant;
    /** Of the instances whose records it sends, by index. It can write to no other log. */
    private final Map<Integer, InstanceLog> relayed = new ConcurrentHashMap<>();
    private final InstanceLog log;
    /** For what the JVM itself and the processes below it print. */
    private final InstanceLog output;
    private final RoleHostExit exit;
    private final Listener listener;
    private final BlockingQueue<String> waiting = new LinkedBlockingQueue<>(MAX_WAITING_LINES);
    private final CompletableFuture<Optional<Sandbox>> entered = new CompletableFuture<>();
    /** Null until started. Guarded by this object, as the next. */
    private Process process;
    private volatile Optional<String> killedBecause = Optional.empty();
    /** Which memory the JVM has said that it lacks; empty if none. */
    private volatile String lacking = "";
    private volatile Resources allowed = Resources.NONE;
    private volatile boolean hung;

    private RoleHostProcess(
            RoleHostLaunch launch, ResourceConsumer occupant, InstanceLog log, InstanceLog output, RoleHostExit exit, Listener listener) {
        this.launch = launch;
        this.occupant = occupant;
        this.log = log;
        this.output = output;
        this.exit = exit;
        this.listener = listener;
    }

    /** @param log closed when the process has ended */
    static RoleHostProcess start(
            RoleHostLaunch launch, ResourceConsumer occupant, InstanceLog log, InstanceLog output, RoleHostExit exit, Listener listener) {
        RoleHostProcess host = new RoleHostProcess(launch, occupant, log, output, exit, listener);
        thread("role-host", host::live);
        return host;
    }

    /** An instance that starts later may bring a newer password of a database. */
    void hide(Mask mask) {
        output.hideToo(mask);
    }

    /** Takes the records of this instance from now on. The log is closed when the process has ended. */
    void relay(InstanceKey key, InstanceLog to) {
        to.hideToo(mask());
        relayed.putIfAbsent(key.index(), to);
    }

    /** Of its first run, whose secret of the identity is that of the whole process. */
    Mask mask() {
        return launch.code().mask();
    }

    /** Leads the connections to this instance into its sandbox. */
    void serve(int instancePort) {
        var unused = entered.thenAccept(sandbox -> sandbox.ifPresent(present -> present.serve(instancePort)));
    }

    /** Raises its limits before it is told anything more. */
    void allow(Resources limits) {
        allowed = limits;
    }

    void tell(RoleHostMessage.ToRoleHost message) {
        if (!waiting.offer(RoleHostLine.write(message))) {
            kill("the role host does not read what it is told");
        }
    }

    /** Ends it and what it has started. @param why what the listener is told, unless it has been killed or has ended before */
    void kill(String why) {
        synchronized (this) {
            if (killedBecause.isEmpty()) {
                killedBecause = Optional.of(why);
            }
            if (process != null) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
        waiting.clear();
        waiting.add(END);
    }

    /** As {@link #kill}, but it counts as a crash. */
    synchronized void killAsHung(String why) {
        hung |= !isKilled();
        kill(why);
    }

    boolean isKilled() {
        return killedBecause.isPresent();
    }

    /** This thread outlives the process, because a sandbox ends with the thread that has started it. */
    private void live() {
        try (occupant; RunIdentity.Admission admission = launch.code().grant().identity().admit();
                Sandbox sandbox = launch.code().openSandbox(admission)) {
            if (sandbox != null) {
                sandbox.limit(occupant.sandboxed(SandboxKind.ROLE_HOST, launch.code().grant().project()));
            }
            ProcessBuilder builder = sandbox == null ? launch.plain(occupant.isLimited()) : launch.in(sandbox);
            if (launch.code().options().identity().managed()) {
                builder.environment().keySet().removeAll(IdentityVariables.WITHHELD);
            }
            builder.environment().putAll(admission.variables());
            Process started;
            synchronized (this) {
                if (killedBecause.isPresent()) {
                    finish(killedBecause.get(), Exits.NO_CODE, false);
                    return;
                }
                started = builder.start();
                process = started;
            }
            ProcessHandle jvm = enter(Optional.ofNullable(sandbox), started);
            entered.complete(Optional.ofNullable(sandbox));
            OomScore.raise(jvm);
            listener.started(jvm.pid());
            Thread errors = thread("role-host-stderr", () -> keepErrors(started.getErrorStream()));
            Thread words = thread("role-host-stdout", () -> listen(started.getInputStream()));
            thread("role-host-stdin", () -> write(started.getOutputStream()));
            awaitExit(started, words, errors);
        } catch (IOException | InvalidPathException e) {
            kill("the role host cannot be started: " + e.getMessage());
            finish(killedBecause.orElseThrow(), Exits.NO_CODE, false);
        }
    }

    /** In a sandbox or with limits, a shell waits for the node before it becomes the JVM. */
    private ProcessHandle enter(Optional<Sandbox> sandbox, Process started) throws IOException {
        if (sandbox.isEmpty() && !occupant.isLimited()) {
            occupant.enter(started.toHandle(), started.toHandle());
            return started.toHandle();
        }
        if (started.getInputStream().read() != '\n') {
            throw new IOException(new LineReader(started.getErrorStream(), MAX_ERROR_LINE_BYTES).next());
        }
        ProcessHandle jvm = sandbox.isPresent() ? sandbox.get().enter(started) : started.toHandle();
        occupant.enter(started.toHandle(), jvm);
        started.getOutputStream().write('\n');
        started.getOutputStream().flush();
        return jvm;
    }

    private void write(OutputStream toRoleHost) {
        try (toRoleHost) {
            for (String line = waiting.take(); !line.equals(END); line = waiting.take()) {
                occupant.raise(allowed);
                toRoleHost.write((line + "\n").getBytes(StandardCharsets.UTF_8));
                toRoleHost.flush();
            }
        } catch (IOException e) {
            log.write("INFO", "the role host has stopped listening");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void listen(InputStream fromRoleHost) {
        LineReader lines = new LineReader(fromRoleHost, RoleHostLine.MAX_LINE_BYTES);
        try {
            for (String line = lines.next(); line != null; line = lines.next()) {
                Optional<RoleHostMessage> message = RoleHostLine.read(line);
                if (message.isPresent() && message.get() instanceof RoleHostMessage.FromRoleHost said) {
                    listener.said(said);
                } else if (message.orElse(null) instanceof RoleHostMessage.Logged logged && relayed.containsKey(logged.index())) {
                    relayed.get(logged.index()).write(logged.level(), logged.text());
                } else if (!line.isEmpty()) {
                    keep("OUT", line);
                }
            }
        } catch (IOException e) {
            log.write("INFO", "the role host has stopped talking");
        }
    }

    private void keepErrors(InputStream errors) {
        LineReader lines = new LineReader(errors, MAX_ERROR_LINE_BYTES);
        try {
            for (String line = lines.next(); line != null; line = lines.next()) {
                keep("ERR", line);
            }
        } catch (IOException e) {
            log.write("INFO", "the role host has stopped talking");
        }
    }

    private void keep(String level, String line) {
        int words = line.indexOf(Exits.OUT_OF_MEMORY_WORDS);
        if (words >= 0) {
            lacking = Errors.cut(line.substring(words + Exits.OUT_OF_MEMORY_WORDS.length()));
        }
        output.write(level, line);
    }

    /** What it said last is heard before its end, unless something that it started holds its streams open. */
    private void awaitExit(Process exiting, Thread words, Thread errors) {
        try {
            int code = exiting.waitFor();
            boolean byItself = hung || !isKilled();
            if (byItself && Exits.isStopSignal(code) && launch.code().kind() == RoleKind.WORKFLOW) {
                Thread.sleep(SHARED_SIGNAL_MILLIS);
            }
            words.join(LAST_WORDS_MILLIS);
            errors.join(LAST_WORDS_MILLIS);
            waiting.clear();
            waiting.add(END);
            Optional<String> overrun = occupant.overrun();
            String why;
            synchronized (this) {
                why = killedBecause.or(() -> overrun).orElse(exit.describe(code, lacking));
            }
            finish(why, isKilled() ? Exits.NO_CODE : code, byItself && !Exits.thisJvmIsEnding());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void finish(String why, int exitCode, boolean crashed) {
        log.write("INFO", why);
        log.close();
        output.close();
        relayed.values().forEach(InstanceLog::close);
        listener.exited(why, exitCode, crashed);
    }

    private static Thread thread(String name, Runnable work) {
        Thread thread = new Thread(null, work, name, STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
