package io.lazuli.host.program;

import io.lazuli.kernel.Clock;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * A shell that stops and resumes the processes of a run with volumes. It resumes them by itself if the node hangs, and kills all
 * that have the run's mark when the node dies. It also freezes them while the run's lease has ended, whatever the node does.
 * For one thread at a time; blocks.
 */
final class PauseWatcher implements AutoCloseable {

    /** A pause ends with this tick. The first tick may come at once, because pauses share a timer. */
    private static final int MAX_TICKS = 7;
    /** A line must fit into one atomic write, because the timer writes to the same pipe. */
    private static final int MAX_PIDS_PER_LINE = 256;
    private static final int MAX_KILLS = 10;
    private static final long ANSWER_TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long POLL_NANOS = 100_000;
    private static final long NANOS_PER_CENTISECOND = 10_000_000;
    /**
     * Children resume before their parents, so no shell sees a stopped job. The deadline is in centiseconds of {@code
     * /proc/uptime}, which goes on while the machine sleeps. It is checked twice a second, and before anything resumes.
     */
    private static final String SCRIPT = """
            trap '' HUP INT TERM PIPE
            mark=$1 freezer=$2 tick=$3 max_ticks=$4 kills=$5
            exec 3<&0 2>/dev/null
            expired() {
                [ "$deadline" ] && read -r now idle </proc/uptime && [ "${now%.*}${now#*.}" -ge "$deadline" ]
            }
            enforce() {
                if expired; then
                    frozen=yes
                    if [ "$freezer" ]; then echo 1 >"$freezer"; return; fi
                    for file in $(cd /proc; grep -l "$mark" [0-9]*/limits); do
                        kill -STOP ${file%/*}
                        case " $stopped " in *" ${file%/*} "*) ;; *) stopped="${file%/*} $stopped";; esac
                    done
                elif [ "$frozen" ] && [ ! "$ticks" ]; then
                    if [ "$freezer" ]; then echo 0 >"$freezer"; else kill -CONT $stopped; fi
                    stopped= frozen=
                fi
            }
            resume() {
                ticks= frozen=yes
                enforce
            }
            while read -r order pids; do
                case $order in
                    stop) kill -STOP $pids; stopped="$pids $stopped" ticks=${ticks:-0}; echo;;
                    freeze) echo 1 >"$freezer"; ticks=0; echo;;
                    resume) resume; echo;;
                    lease) deadline=$pids; enforce; echo;;
                    check) enforce;;
                    tick) timer=; [ "$ticks" ] && [ $((ticks += 1)) -ge $max_ticks ] && resume;;
                esac
                if [ "$deadline" ] && [ ! "$checker" ]; then
                    checker=set
                    while kill -0 $$; do sleep 0.5; echo check >/proc/self/fd/3; done >/dev/null &
                fi
                if [ "$ticks" ] && [ ! "$timer" ]; then
                    timer=set
                    { sleep $tick; echo tick >/proc/self/fd/3; } >/dev/null &
                fi
            done
            [ "$stopped" ] && kill -KILL $stopped
            cd /proc
            while found=$(grep -l "$mark" [0-9]*/limits); [ "$found" ] && [ $((kills -= 1)) -ge 0 ]; do
                for file in $found; do kill -KILL ${file%/*}; done
            done
            kill -KILL 0
            """;

    private final ProcessBuilder builder;
    /** The orders of the current pause, for a shell that replaces a dead one. */
    private final List<String> orders = new ArrayList<>();
    /** The last order about the lease; empty if there was none. */
    private String lease = "";
    private volatile Process shell;

    /** @param maxPause it resumes no sooner */
    PauseWatcher(ProcessMark mark, Optional<Path> freezer, Duration maxPause) throws IOException {
        String tickSeconds = BigDecimal.valueOf(Math.ceilDiv(maxPause.toMillis(), MAX_TICKS - 1), 3)
                .stripTrailingZeros().toPlainString();
        this.builder = Machine.THIS.shell("-c", SCRIPT, "lazuli-pause-watcher", mark.pattern(),
                freezer.map(Path::toString).orElse(""), tickSeconds, Integer.toString(MAX_TICKS), Integer.toString(MAX_KILLS));
        this.shell = builder.start();
    }

    void stop(List<Long> pids) throws IOException {
        for (int from = 0; from < pids.size(); from += MAX_PIDS_PER_LINE) {
            order(pids.stream().skip(from).limit(MAX_PIDS_PER_LINE).map(String::valueOf)
                    .collect(Collectors.joining(" ", "stop ", "")));
        }
    }

    void freeze() throws IOException {
        order("freeze");
    }

    /** If it fails, {@link #keepAlive} makes up for it. */
    void resume() throws IOException {
        order("resume");
        orders.clear();
    }

    /** @param deadlineNanos as of {@link Clock#system}; empty if the run needs no lease */
    void lease(OptionalLong deadlineNanos) throws IOException {
        lease = deadlineNanos.isEmpty() ? "lease" : "lease " + uptimeCentisAt(deadlineNanos.getAsLong());
        if (shell.isAlive()) {
            send(lease);
        } else {
            keepAlive();
        }
    }

    /** The uptime is read first, so a delay between the two readings only shortens the lease. */
    private static long uptimeCentisAt(long nanos) throws IOException {
        long centis = Long.parseLong(Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0].replace(".", ""));
        return centis + Math.floorDiv(nanos - Clock.system().nanos(), NANOS_PER_CENTISECOND);
    }

    /** Any thread. */
    boolean isAlive() {
        return shell.isAlive();
    }

    /** Replaces a shell that has died. */
    void keepAlive() throws IOException {
        if (!shell.isAlive()) {
            shell = builder.start();
            if (!lease.isEmpty()) {
                // The dead shell may have frozen the run. This one has to find those processes before it can thaw them.
                send("lease 0");
            }
            for (String order : orders) {
                send(order);
            }
            if (!lease.isEmpty()) {
                send(lease);
            }
            orders.subList(0, orders.lastIndexOf("resume") + 1).clear();
        }
    }

    private void order(String order) throws IOException {
        orders.add(order);
        if (shell.isAlive()) {
            send(order);
        } else {
            keepAlive();
        }
    }

    /** Waits until the signals are sent. Otherwise a late SIGCONT could fall into the next pause. */
    private void send(String order) throws IOException {
        shell.getOutputStream().write((order + "\n").getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
        for (long beginNanos = Clock.system().nanos(); shell.getInputStream().available() == 0;) {
            if (!shell.isAlive() || Clock.system().nanos() - beginNanos > ANSWER_TIMEOUT_NANOS) {
                shell.destroyForcibly();
                throw new IOException("the shell that pauses the program does not answer");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        shell.getInputStream().readNBytes(1);
    }

    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
    }
}
