package io.lazuli.testing;

import io.lazuli.cli.local.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds the PostgreSQL processes of a test's cloud. They lead sessions of their own and may outlive their node, so only their
 * working directory tells whose they are. It finds none where there is no {@code /proc}.
 */
public final class DatabaseProcesses {

    private DatabaseProcesses() {}

    /** @param directory of a cloud, a node or a copy */
    public static List<ProcessHandle> in(Path directory) {
        try {
            Path real = directory.toFile().getCanonicalFile().toPath();
            return ProcessHandle.allProcesses().filter(process -> worksIn(process, real)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** SIGKILL, also to those that begin meanwhile. The nodes must have ended, or they start new servers. */
    public static void killAll(Path directory) {
        for (List<ProcessHandle> left = in(directory); !left.isEmpty(); left = in(directory)) {
            kill(left);
        }
    }

    /** SIGKILL; returns when they have ended. */
    public static void kill(List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroyForcibly);
        Await.until(processes + " have ended", () -> processes.stream().noneMatch(Processes::isRunning));
    }

    private static boolean worksIn(ProcessHandle process, Path directory) {
        try {
            Path working = Files.readSymbolicLink(Path.of("/proc", Long.toString(process.pid()), "cwd"));
            return working.startsWith(directory) && working.toString().contains("/databases/");
        } catch (IOException endedOrForeign) {
            return false;
        }
    }
}
