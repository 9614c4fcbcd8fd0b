package io.lazuli.cli.local;

import io.lazuli.kernel.files.StoppingFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Waits for nodes of this machine that stop, and leaves their programs the stop timeouts.
 *
 * @param dataDirectories of the nodes, by their processes
 */
public record NodeStopWait(Map<ProcessHandle, Path> dataDirectories) {

    private static final long POLL_MILLIS = 100;

    /** Whether a node that runs waits for slow programs, or for their last snapshots. */
    boolean programsStop() {
        return dataDirectories.entrySet().stream()
                .anyMatch(node -> Files.exists(StoppingFile.in(node.getValue())) && Processes.isRunning(node.getKey()));
    }

    /**
     * Returns the processes that still run when the time is over.
     *
     * @param afterProgramsMillis takes the place of the timeout if programs are slow, and counts from their end
     */
    public List<ProcessHandle> awaitEnd(Collection<ProcessHandle> processes, long timeoutMillis, long afterProgramsMillis) {
        long beganNanos = System.nanoTime();
        long limitMillis = timeoutMillis;
        while (true) {
            List<ProcessHandle> running = Processes.awaitEnd(processes, POLL_MILLIS);
            long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            if (elapsedMillis < timeoutMillis + StoppingFile.MAX_MILLIS && programsStop()) {
                limitMillis = elapsedMillis + afterProgramsMillis;
            }
            if (running.isEmpty() || elapsedMillis > limitMillis) {
                return running;
            }
        }
    }
}
