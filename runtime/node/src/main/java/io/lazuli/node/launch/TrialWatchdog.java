package io.lazuli.node.launch;

import io.lazuli.kernel.files.FormatLevelFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A small process of the old version, and a child of the node that tries another version. It kills the node when the trial's
 * time is over, and starts it again if nothing else does. A node that passes its trial, or is told to stop, kills the watchdog.
 */
public final class TrialWatchdog {

    private static final Duration POLL = Duration.ofMillis(200);
    /** A supervisor gets this long to start the node itself. A second process would end at the lock of the data directory. */
    private static final Duration SUPERVISOR_GRACE = Duration.ofSeconds(8);

    private TrialWatchdog() {}

    /** @param restart the command that starts the selected version */
    static ProcessHandle start(Path data, Duration timeout, List<String> restart) throws IOException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path"),
                TrialWatchdog.class.getName(), Long.toString(ProcessHandle.current().pid()), timeout.toString(),
                data.toString()));
        command.addAll(restart);
        return new ProcessBuilder(command).inheritIO().start().toHandle();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Deque<String> words = new ArrayDeque<>(List.of(arguments));
        long nodePid = Long.parseLong(words.remove());
        Duration timeout = Duration.parse(words.remove());
        Path data = Path.of(words.remove());
        for (long polls = timeout.dividedBy(POLL); polls > 0 && node(nodePid).isPresent(); polls--) {
            Thread.sleep(POLL);
        }
        Optional<String> refusal = FormatLevelFile.refusal(data);
        if (refusal.isPresent()) {
            System.err.println("lazuli node: the previous version does not return, because " + refusal.get());
            return;
        }
        Optional<ProcessHandle> late = node(nodePid);
        late.ifPresent(ProcessHandle::destroyForcibly);
        System.err.println("lazuli node: the version on trial "
                + (late.isPresent() ? "did not serve within " + timeout.toSeconds() + " s" : "has ended")
                + ", so the previous version starts again");
        Thread.sleep(SUPERVISOR_GRACE);
        new ProcessBuilder(List.copyOf(words)).inheritIO().start();
    }

    /** A process gets another parent when its own ends, so neither a zombie nor a reused id is taken for the node. */
    private static Optional<ProcessHandle> node(long pid) {
        return ProcessHandle.current().parent().filter(parent -> parent.pid() == pid);
    }
}
