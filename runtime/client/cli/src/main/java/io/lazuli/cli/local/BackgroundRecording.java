package io.lazuli.cli.local;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.JvmFacts;
import io.lazuli.kernel.files.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs {@code lazuli prepare} beside a cloud, at the lowest priority, and ends it with that cloud. All its processes work in one
 * directory of the cloud. They are found by that, also when their parent was killed.
 */
public final class BackgroundRecording {

    /** The option of {@code lazuli prepare} that names the directory. */
    public static final String OPTION = "--background";

    /**
     * Linux shares the processors between sessions first, so the priority of a process counts only within its session. If memory
     * runs out, the recording is killed first.
     */
    private static final String LOWER_SESSION =
            "{ echo 19 > /proc/self/autogroup; echo 1000 > /proc/self/oom_score_adj; } 2>/dev/null; exec \"$@\"";
    /** For a further node and the JVM that writes its archive. */
    private static final long MIN_AVAILABLE_BYTES = 1_500_000_000;
    /** The same with room for the cloud. In a container, only this follows its limit. */
    private static final long MIN_MEMORY_BYTES = 3_000_000_000L;
    /** A process may start a child between the scan and its own end. */
    private static final int MAX_KILL_ROUNDS = 3;

    private final CloudDirectory cloud;
    private final Path directory;

    public BackgroundRecording(CloudDirectory cloud) {
        this.cloud = cloud;
        this.directory = cloud.root().resolve("archive-recording");
    }

    /** Nodes start without archives too, so a failure is only noted. */
    public void startIfNeeded(Consumer<String> note) {
        try {
            StartArchive archive = StartArchive.ofLauncher().orElse(null);
            if (archive == null || archive.isComplete()) {
                return;
            }
            if (lacksMemory()) {
                note.accept("lazuli: too little memory is free to prepare fast starts; run 'lazuli prepare' while no cloud runs");
                return;
            }
            // The lock keeps a stop of the cloud from missing the new process.
            try (CloudDirectory.Lock _ = cloud.lock()) {
                if (cloud.nodes().stream().anyMatch(node -> node.process().isPresent())
                        && start(List.of("/bin/sh", System.getProperty("lazuli.launcher"), "prepare"), archive)) {
                    note.accept("lazuli: preparing fast starts in the background (once); 'lazuli prepare' waits for that; log: "
                            + archive.log());
                }
            }
        } catch (IOException | CliException e) {
            note.accept(StartArchive.failureNote(e));
        }
    }

    private static boolean lacksMemory() {
        JvmFacts machine = JvmFacts.ofThisProcess();
        return (machine.availableBytes() > 0 && machine.availableBytes() < MIN_AVAILABLE_BYTES)
                || (machine.memoryBytes() > 0 && machine.memoryBytes() < MIN_MEMORY_BYTES);
    }

    /** Returns false if a recording runs already. */
    boolean start(List<String> command, StartArchive archive) throws IOException {
        if (Files.exists(directory) && processes().stream().anyMatch(this::isRecorder)) {
            return false;
        }
        end();
        DurableFiles.createPrivateDirectory(directory);
        List<String> line = new ArrayList<>(NodeLauncher.findOnPath("setsid")
                .map(setsid -> List.of(setsid.toString(), "/bin/sh", "-c", LOWER_SESSION, "sh")).orElse(List.of("nohup")));
        line.addAll(List.of("nice", "-n", "19"));
        line.addAll(command);
        line.add(OPTION + "=" + directory);
        ProcessBuilder builder = new ProcessBuilder(line).directory(directory.toFile()).redirectInput(new File("/dev/null"))
                .redirectErrorStream(true).redirectOutput(archive.log().toFile());
        builder.environment().put("LAZULI_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().computeIfPresent("LAZULI_CACHE",
                (name, path) -> path.isEmpty() ? path : Path.of(path).toAbsolutePath().toString());
        archive.announceRecorder(builder.start().pid());
        return true;
    }

    /** Kills the recording and deletes its scratch files. Finished archives stay. */
    public void end() throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        List<ProcessHandle> found = processes();
        for (int round = 0; round < MAX_KILL_ROUNDS && !found.isEmpty(); round++) {
            found.forEach(ProcessHandle::destroyForcibly);
            Processes.awaitEnd(found, CloudStopper.KILL_WAIT_MILLIS);
            found = processes();
        }
        DurableFiles.deleteTree(directory);
        for (StartArchive archive : StartArchive.ofLauncher().stream().toList()) {
            archive.deleteAbandoned();
        }
    }

    private List<ProcessHandle> processes() {
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            return all.filter(process -> isRecorder(process) || isJvmInDirectory(process))
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                    .filter(process -> Processes.isRunning(process) && !process.equals(ProcessHandle.current()))
                    .distinct().toList();
        }
    }

    /** Only Linux tells where a process works. That stays true when the cloud is moved. */
    private boolean isRecorder(ProcessHandle process) {
        return NodeCommandLine.arguments(process).stream().filter(argument -> argument.startsWith(OPTION + "=/"))
                .anyMatch(argument -> Files.exists(Path.of("/proc/self/cwd")) ? worksInside(process)
                        : isInside(Path.of(argument.substring(OPTION.length() + 1))));
    }

    /** A person's shell may be there too. */
    private boolean isJvmInDirectory(ProcessHandle process) {
        return worksInside(process) && process.info().command().filter(program -> program.endsWith("/java")).isPresent();
    }

    private boolean worksInside(ProcessHandle process) {
        return isInside(Path.of("/proc", Long.toString(process.pid()), "cwd"));
    }

    private boolean isInside(Path path) {
        try {
            // A process in a container may have a directory of the same name.
            return path.toRealPath().startsWith(directory.toRealPath()) && Files.isSameFile(path, path.toRealPath());
        } catch (IOException goneOrForeign) {
            return false;
        }
    }
}
