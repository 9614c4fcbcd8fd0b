package io.lazuli.cli.local;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.UncheckedIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Work with throw-away processes and a scratch directory. None of them is left, however the work ends: also after Ctrl-C. */
final class Rehearsal {

    interface Work {

        void run(Path scratch) throws IOException;
    }

    private Rehearsal() {}

    static void run(Path parent, Work work) throws IOException {
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        Path scratch = Files.createTempDirectory(parent, "lazuli-rehearsal");
        Runnable cleanUp = () -> {
            kill(ProcessHandle.current().children().filter(child -> !others.contains(child)).toList());
            UncheckedIo.run(() -> DurableFiles.deleteTree(scratch));
        };
        try {
            Interruption.guard(() -> UncheckedIo.get(() -> {
                work.run(scratch);
                return null;
            }), cleanUp);
        } finally {
            cleanUp.run();
        }
    }

    private static void kill(List<ProcessHandle> children) {
        List<ProcessHandle> all =
                children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.descendants())).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        Processes.awaitEnd(all, CloudStopper.KILL_WAIT_MILLIS);
    }
}
