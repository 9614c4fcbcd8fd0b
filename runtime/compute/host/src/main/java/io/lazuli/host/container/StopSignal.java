package io.lazuli.host.container;

import io.lazuli.host.StartFailure;
import io.lazuli.kernel.ids.SystemTool;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Delivers the stop signal to a container. The kernel drops a signal that its pid 1 does not expect. Such a pid 1 is suspended
 * instead, its descendants get the signal, and the container is over when they have ended. For one thread; blocks.
 */
final class StopSignal {

    /** By their numbers on Linux, from 1. */
    private static final List<String> NAMES = List.of(("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM"
            + " STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS").split(" "));
    private static final Map<String, Integer> OTHER_NAMES =
            Map.of("", 0, "IOT", 6, "CLD", 17, "POLL", 29, "RTMIN", 34, "RTMAX", 64);
    private static final Pattern FORM = Pattern.compile("(?:SIG)?([A-Z]+[12]?|)([+-]?[0-9]{1,2})?");
    private static final int MAX_NUMBER = 64;
    /** One look proves nothing, because a shell blocks all signals while it starts a command. */
    private static final int LOOKS = 3;
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(30);

    private final int number;
    private final ProcessHandle program;
    private int looksExpected;
    private int looksUnexpected;
    private String lastCounters = "";
    private boolean sent;
    private Optional<List<ProcessHandle>> descendants = Optional.empty();

    StopSignal(int number, ProcessHandle program) {
        this.number = number;
        this.program = program;
    }

    /** @param name such as {@code SIGQUIT}, {@code quit}, {@code SIGRTMIN+3} or {@code 3} */
    static int numberOf(String name) {
        Matcher parts = FORM.matcher(name.toUpperCase(Locale.ROOT));
        if (parts.matches() && (NAMES.contains(parts.group(1)) || OTHER_NAMES.containsKey(parts.group(1)))) {
            int number = OTHER_NAMES.getOrDefault(parts.group(1), NAMES.indexOf(parts.group(1)) + 1)
                    + Integer.parseInt(Objects.requireNonNullElse(parts.group(2), "0"));
            if (number >= 1 && number <= MAX_NUMBER) {
                return number;
            }
        }
        throw new StartFailure(StartFailure.Kind.LASTING,
                "its stop signal '" + ContainerShell.printable(name) + "' is not known; set 'stop-signal'");
    }

    /** To be called at intervals during the stop. Returns whether nothing is left to wait for. */
    boolean advance() throws IOException {
        if (!sent) {
            look();
        }
        return descendants.filter(all -> all.stream().map(ProcessStatus::of).noneMatch(ProcessStatus::isRunning)).isPresent();
    }

    /** Inits such as tini wait in {@code sigtimedwait}, which hides their mask. A sleep in an unknown place may be that too. */
    private void look() throws IOException {
        ProcessStatus status = ProcessStatus.of(program);
        String place = ProcessStatus.read(program, "wchan");
        if (status.catches(number) || place.contains("sigtimedwait")) {
            looksExpected = LOOKS;
        } else if (status.blocksOrIgnores(number) || (status.isSleeping() && place.length() <= 1)) {
            looksExpected++;
        } else if (!status.isRunnable() || hasAdvanced()) {
            looksUnexpected++;
        }
        sent = looksExpected == LOOKS || looksUnexpected == LOOKS;
        if (looksExpected == LOOKS) {
            send(number, List.of(program));
        } else if (sent) {
            send(numberOf("STOP"), List.of(program));
            descendants = Optional.of(program.descendants().toList());
            send(number, descendants.get());
        }
    }

    /** The mask stays hidden while a process that was woken in {@code sigtimedwait} waits for a processor. */
    private boolean hasAdvanced() {
        String before = lastCounters;
        lastCounters = ProcessStatus.read(program, "stat");
        return !lastCounters.equals(before);
    }

    private static void send(int signal, List<ProcessHandle> processes) throws IOException {
        List<String> pids = processes.stream().filter(ProcessHandle::isAlive).map(one -> Long.toString(one.pid())).toList();
        if (!pids.isEmpty()) {
            // A process may have ended meanwhile.
            Stream<String> kill = Stream.of("/bin/sh", "-c", "kill -$0 \"$@\" || :", Integer.toString(signal));
            SystemTool.run(Stream.concat(kill, pids.stream()).toList(), SEND_TIMEOUT);
        }
    }
}
