package io.lazuli.cli.local;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.StoppingFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Stops the nodes of this machine in order, the newest first, each with the signal that lets it hand over what it holds
 * (SIGTERM), and sees to it that no process is left: neither a node that does not end in time nor a role host or database
 * server that lost its node.
 */
public final class CloudStopper {

    static final long KILL_WAIT_MILLIS = 10_000;
    /** How long the next node waits for the one before it; a node that takes longer goes on stopping beside the others. */
    private static final long TURN_MILLIS = 8_000;
    private static final long ANNOUNCE_MILLIS = 10_000;
    /** Shorter than an announcement keeps instances from starting again. */
    private static final long ANNOUNCE_INTERVAL_MILLIS = 10_000;
    private static final String ROLE_HOST = "io.lazuli.host.process";
    private static final String TRIAL_WATCHDOG = "io.lazuli.node.launch.TrialWatchdog";
    private static final String DATABASE_SERVER = " --cluster_name=lazuli-";

    private final CloudDirectory cloud;
    private final Consumer<String> progress;

    public CloudStopper(CloudDirectory cloud, Consumer<String> progress) {
        this.cloud = cloud;
        this.progress = progress;
    }

    /** @param stopped nodes that ran and do not run any more; @param killed those of them that had to be killed */
    public record Result(List<LocalNode> stopped, List<LocalNode> killed, long millis) {}

    /** @param timeoutMillis until the nodes that still run are killed. It counts from the end of slow programs */
    public Result stop(long timeoutMillis) {
        return stop(timeoutMillis, true);
    }

    /** @param timeoutMillis until the nodes that still run are killed, even if their programs have time left */
    public Result stopWithin(long timeoutMillis) {
        return stop(timeoutMillis, false);
    }

    @SuppressWarnings("try") // the lock is only held
    private Result stop(long timeoutMillis, boolean awaitsPrograms) {
        long begin = System.nanoTime();
        try (CloudDirectory.Lock ignored = cloud.lock()) {
            Map<LocalNode, ProcessHandle> running = new LinkedHashMap<>();
            cloud.nodes().reversed().forEach(node -> node.process().ifPresent(process -> running.put(node, process)));
            List<ProcessHandle> roleHosts = roleHosts(running);
            // The watchdog of a version on trial would start its node again.
            roleHosts.stream().filter(process -> NodeCommandLine.arguments(process).contains(TRIAL_WATCHDOG))
                    .forEach(ProcessHandle::destroyForcibly);
            Runnable announcement = () -> announce(List.copyOf(running.keySet()), Math.min(ANNOUNCE_MILLIS, timeoutMillis / 4));
            announcement.run();
            NodeStopWait wait = new NodeStopWait(dataDirectories(running));
            long programsMillis = awaitPrograms(wait, announcement, awaitsPrograms ? StoppingFile.MAX_MILLIS : timeoutMillis / 2);
            for (Map.Entry<LocalNode, ProcessHandle> entry : running.entrySet()) {
                progress.accept("stopping " + entry.getKey().id());
                entry.getValue().destroy();
                Processes.awaitEnd(List.of(entry.getValue()), Math.min(TURN_MILLIS, timeoutMillis));
            }
            long leftMillis = timeoutMillis - (System.nanoTime() - begin) / 1_000_000;
            List<ProcessHandle> late = awaitsPrograms
                    ? wait.awaitEnd(running.values(), Math.max(0, leftMillis + programsMillis), timeoutMillis)
                    : Processes.awaitEnd(running.values(), Math.max(0, leftMillis));
            late.forEach(ProcessHandle::destroyForcibly);
            List<ProcessHandle> alive = Processes.awaitEnd(late, KILL_WAIT_MILLIS);
            cloud.nodes().stream().filter(node -> node.process().isEmpty()).forEach(LocalNode::forgetProcess);
            endRoleHosts(roleHosts);
            endRecording();
            running.forEach((node, process) -> {
                if (alive.contains(process)) {
                    throw new CliException(node.id() + " (process " + process.pid()
                            + ") still runs; stop it as the user that started it");
                }
            });
            return new Result(
                    List.copyOf(running.keySet()),
                    running.entrySet().stream().filter(entry -> late.contains(entry.getValue())).map(Map.Entry::getKey).toList(),
                    (System.nanoTime() - begin) / 1_000_000);
        }
    }

    private Map<ProcessHandle, Path> dataDirectories(Map<LocalNode, ProcessHandle> running) {
        Map<ProcessHandle, Path> found = new LinkedHashMap<>();
        running.forEach((node, process) -> {
            try {
                found.put(process, node.dataDirectory());
            } catch (IOException e) {
                progress.accept("slow programs of " + node.id() + " are not awaited: " + e.getMessage());
            }
        });
        return found;
    }

    /** All nodes go on meanwhile, because programs and their last snapshots need the storage. Returns the time that it took. */
    private long awaitPrograms(NodeStopWait wait, Runnable announcement, long maxMillis) {
        long begin = System.nanoTime();
        long announcedMillis = 0;
        long elapsedMillis = 0;
        while (elapsedMillis < maxMillis && wait.programsStop()) {
            progress.accept("waiting for programs that use their stop-timeout");
            if (elapsedMillis - announcedMillis >= ANNOUNCE_INTERVAL_MILLIS) {
                announcedMillis = elapsedMillis;
                announcement.run();
            }
            Processes.pause();
            elapsedMillis = (System.nanoTime() - begin) / 1_000_000;
        }
        return elapsedMillis;
    }

    /** Ends the cloud's {@link BackgroundRecording}, as a stop does. */
    public void endRecording() {
        try {
            new BackgroundRecording(cloud).end();
        } catch (IOException | UncheckedIOException e) {
            progress.accept("the scratch files of the archives for fast starts were not deleted: " + e.getMessage());
        }
    }

    /** Lets all instances stop at once, while storage still serves them. Otherwise each node hands its own to the next. */
    private void announce(List<LocalNode> nodes, long timeoutMillis) {
        if (nodes.isEmpty() || timeoutMillis <= 0) {
            return;
        }
        NodeApi.Stopping stopping = new NodeApi.Stopping(nodes.stream().map(LocalNode::id).toList());
        try {
            CloudDirectory.admin(nodes, cloud.root().toString()).impatient(Duration.ofMillis(timeoutMillis))
                    .call(NodeApi.STOPPING, stopping);
        } catch (AdminException | CliException e) {
            progress.accept("the cloud was not told that it stops; each node stops its own instances");
        }
    }

    /** Children of the nodes, and role hosts and database servers of this cloud whose node was killed before. */
    private List<ProcessHandle> roleHosts(Map<LocalNode, ProcessHandle> running) {
        List<ProcessHandle> found = new ArrayList<>();
        running.values().forEach(process -> process.descendants().forEach(found::add));
        List<String> directories = cloud.nodes().stream().map(node -> node.directory() + "/").toList();
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            all.filter(process -> process.info().commandLine()
                            .filter(line -> directories.stream().anyMatch(directory -> worksIn(line, directory))).isPresent())
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                    .filter(process -> !found.contains(process))
                    .forEach(found::add);
        }
        return found;
    }

    private static boolean worksIn(String commandLine, String directory) {
        return ((commandLine.contains(ROLE_HOST) || commandLine.contains(TRIAL_WATCHDOG)) && commandLine.contains(directory))
                || (commandLine.contains(DATABASE_SERVER) && commandLine.contains(" -D " + directory));
    }

    private void endRoleHosts(List<ProcessHandle> roleHosts) {
        List<ProcessHandle> left = Processes.awaitEnd(roleHosts, KILL_WAIT_MILLIS / 5);
        left.forEach(ProcessHandle::destroyForcibly);
        Processes.awaitEnd(left, KILL_WAIT_MILLIS);
    }
}
