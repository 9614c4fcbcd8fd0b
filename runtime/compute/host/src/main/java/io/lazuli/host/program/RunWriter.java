package io.lazuli.host.program;

import io.lazuli.host.program.RunProcesses.Task;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.kernel.Clock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Pauses the processes of one run, by the freezer of its cgroup or else by SIGSTOP. Pauses may overlap. Any thread; blocks. */
final class RunWriter implements VolumeWriter {

    /** After it the watcher resumes the processes. */
    static final Duration MAX_PAUSE = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(RunWriter.class);
    /** A thread stops only after its system call, and {@code fsync} can be slow. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final long MIN_POLL_NANOS = 100_000;
    /** Later a poll waits for this part of the time so far. */
    private static final int POLL_PARTS = 8;
    private static final long POLL_MILLIS = 20;
    private static final int POLLS_PER_WARNING = 3_000;

    private final ProcessMark mark;
    private final RunProcesses processes;
    private final Duration maxPause;
    private final Stopwatch paused;
    /** Null before the start and after the end. All below is guarded by this object. */
    private PauseWatcher watcher;
    private Optional<Path> freezer = Optional.empty();
    private int pauses;
    private long pausedAtNanos;
    private Set<Long> stopped = Set.of();
    private volatile Lease lease = new Lease(OptionalLong.empty(), 0, 0);

    /** @param frozenNanos the sum of the times without a lease before {@code sinceNanos} */
    private record Lease(OptionalLong deadlineNanos, long sinceNanos, long frozenNanos) {

        boolean hasEnded(long nowNanos) {
            return deadlineNanos.isPresent() && nowNanos - deadlineNanos.getAsLong() >= 0;
        }

        long frozenNanos(long nowNanos) {
            return frozenNanos + (hasEnded(nowNanos) ? Math.min(nowNanos - deadlineNanos.getAsLong(), nowNanos - sinceNanos) : 0);
        }
    }

    RunWriter(ProcessMark mark, Duration maxPause) {
        this.mark = mark;
        this.processes = new RunProcesses(mark::equals);
        this.maxPause = maxPause;
        // The watcher may resume a little late.
        this.paused = new Stopwatch(Clock.system(), 2 * maxPause.toNanos());
    }

    /**
     * To be called while the run's shell waits for its script. It returns when no pause is under way, and the lease is valid.
     *
     * @param freezeFile {@code cgroup.freeze} of a group that has all its processes
     * @return the first line of the script
     */
    synchronized String enter(long rootPid, Optional<Path> freezeFile, BooleanSupplier cancelled) throws IOException {
        String firstLine = join(rootPid, cancelled);
        freezer = freezeFile;
        watcher = new PauseWatcher(mark, freezer, maxPause);
        if (lease.deadlineNanos().isPresent()) {
            watcher.lease(lease.deadlineNanos());
        }
        return firstLine;
    }

    /** It asks for the deadline under its lock, so that an older one never replaces a newer one. */
    synchronized void followLease(Supplier<OptionalLong> deadlineNanos) throws IOException {
        OptionalLong next = deadlineNanos.get();
        if (!next.equals(lease.deadlineNanos())) {
            long nowNanos = Clock.system().nanos();
            lease = new Lease(next, nowNanos, lease.frozenNanos(nowNanos));
            if (watcher != null) {
                watcher.lease(next);
            }
        }
    }

    /** Whether the lease has ended. It does not block. */
    boolean hasLostLease() {
        return lease.hasEnded(Clock.system().nanos());
    }

    /** For how long the run has been without its lease. It does not block. */
    long frozenNanos() {
        return lease.frozenNanos(Clock.system().nanos());
    }

    /** As {@link #enter}, for the shell of a session. */
    synchronized String join(long rootPid, BooleanSupplier cancelled) throws IOException {
        while (pauses > 0 || hasLostLease()) {
            if (cancelled.getAsBoolean() || Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("the start was cancelled");
            }
            try {
                wait(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        processes.add(rootPid);
        processes.look();
        return mark.command();
    }

    /** For the run's thread, which alone sets the watcher. A slow pause must not keep that thread from a kill. */
    void keepWatched() throws IOException {
        if (watcher != null && !watcher.isAlive()) {
            synchronized (this) {
                watcher.keepAlive();
            }
        }
    }

    /** It does not block. */
    long pausedNanos() {
        return paused.nanos();
    }

    @Override
    public synchronized Set<Long> pids() throws IOException {
        if (pauses > 0 && !stopped.isEmpty()) {
            // No process begins while all are stopped.
            return watcher == null ? Set.of() : Set.copyOf(stopped);
        }
        return watcher == null ? Set.of() : processes.look().stream().map(Task::pid).collect(Collectors.toSet());
    }

    @Override
    public synchronized Pause pause() throws IOException {
        Pause pause = new OpenPause();
        if (pauses++ == 0) {
            pausedAtNanos = Clock.system().nanos();
            stopped = Set.of();
            paused.start();
            try {
                if (watcher != null && freezer.isPresent()) {
                    freeze();
                } else if (watcher != null) {
                    stopAll();
                }
            } catch (IOException | RuntimeException e) {
                pause.close();
                throw e;
            }
        }
        return pause;
    }

    private void freeze() throws IOException {
        watcher.freeze();
        while (!isFrozen()) {
            poll();
        }
    }

    private boolean isFrozen() throws IOException {
        try {
            return Files.readString(freezer.orElseThrow().resolveSibling("cgroup.events")).contains("frozen 1");
        } catch (NoSuchFileException removed) {
            return pids().isEmpty();
        }
    }

    /**
     * A child is stopped only after its parent, because a parent in {@code vfork} cannot stop until the child goes on. A process
     * that is stopped already gets no signal, and so stays stopped after the pause.
     */
    private void stopAll() throws IOException {
        Set<Long> done = new HashSet<>();
        for (List<Task> all = processes.look(); !all.stream().map(Task::pid).allMatch(done::contains); all = processes.look()) {
            Map<Long, Task> running = new HashMap<>();
            all.stream().filter(task -> !done.contains(task.pid())).forEach(task -> running.put(task.pid(), task));
            while (!running.isEmpty()) {
                checkTimeout();
                List<Long> parents =
                        running.values().stream().filter(task -> !running.containsKey(task.parent())).map(Task::pid).toList();
                watcher.stop(parents.stream().filter(pid -> !RunProcesses.isStoppedBySignal(pid)).toList());
                for (long pid : parents) {
                    while (!RunProcesses.isStopped(pid)) {
                        poll();
                    }
                    running.remove(pid);
                    done.add(pid);
                }
            }
        }
        stopped = done;
    }

    private void poll() throws IOException {
        checkTimeout();
        LockSupport.parkNanos(Math.max(MIN_POLL_NANOS, elapsedNanos() / POLL_PARTS));
    }

    private void checkTimeout() throws IOException {
        if (elapsedNanos() > STOP_TIMEOUT.toNanos()) {
            throw new IOException("the program's processes have not all paused within " + STOP_TIMEOUT.toSeconds() + " s");
        }
    }

    private long elapsedNanos() {
        return Clock.system().nanos() - pausedAtNanos;
    }

    private synchronized boolean isStillPaused() {
        try {
            for (long pid : stopped) {
                if (!RunProcesses.isStopped(pid)) {
                    return false;
                }
            }
            return (freezer.isEmpty() && stopped.isEmpty())
                    || ((freezer.isEmpty() || isFrozen()) && elapsedNanos() < maxPause.toNanos());
        } catch (IOException e) {
            LOG.warn("Cannot tell whether a program is still paused: {}", e.toString());
            return false;
        }
    }

    private synchronized void resume() {
        if (--pauses > 0) {
            return;
        }
        try {
            if (watcher != null) {
                watcher.resume();
            }
        } catch (IOException e) {
            LOG.warn("A paused program resumes only with its next watcher: {}", e.toString());
        } finally {
            paused.stop();
            notifyAll();
        }
    }

    /** Kills all processes and waits for their end. The wait has no limit, because a volume must not get a second writer. */
    void end() throws IOException, InterruptedException {
        for (long polls = 1; mayLive(polls % POLLS_PER_WARNING == 0); polls++) {
            Thread.sleep(POLL_MILLIS);
        }
        synchronized (this) {
            try (PauseWatcher _ = watcher) {
                watcher = null;
            }
        }
    }

    private boolean mayLive(boolean warn) {
        try {
            if (warn) {
                LOG.warn("The killed processes {} do not end, so their volumes stay in use", pids());
            }
            return processes.kill();
        } catch (IOException e) {
            LOG.atLevel(warn ? Level.WARN : Level.DEBUG).log("Cannot tell whether a program has ended: {}", e.toString());
            return true;
        }
    }

    private final class OpenPause implements Pause {

        private final AtomicBoolean open = new AtomicBoolean(true);

        @Override
        public boolean hasHeld() {
            return open.get() && isStillPaused();
        }

        @Override
        public void close() {
            if (open.getAndSet(false)) {
                resume();
            }
        }
    }
}
