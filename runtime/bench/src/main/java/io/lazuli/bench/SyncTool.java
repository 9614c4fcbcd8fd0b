package io.lazuli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A program that keeps two folders equal, as {@link SyncBenchmark} runs it. */
interface SyncTool {

    String name();

    /**
     * Begins to keep the folders equal. The first has a few files, the second is empty.
     *
     * @param links the first for A's traffic, and the second for B's if that takes a way of its own
     * @return the processes that go on running
     */
    List<Process> start(Path a, Path b, List<CountedLink> links) throws IOException, InterruptedException;

    /** Does what a person must do so that a change in A reaches B. */
    default void carry() throws IOException, InterruptedException {}

    /** Starts a process that compares a folder with what the tool knows of it, and returns when that is done. */
    Check check(Path folder) throws IOException, InterruptedException;

    /** Makes a folder known to the tool, before {@link #check}. */
    default void learn(Path folder) throws IOException, InterruptedException {
        check(folder);
    }

    /** The time from the start of a process, and the most memory that was resident in it. */
    record Check(double seconds, long peakBytes) {

        private static final long POLL_MILLIS = 20;

        /** Watches a process that has just started, until it has succeeded or written the given text. */
        static Check of(Process process, Path log, Optional<String> lastWords) throws IOException, InterruptedException {
            long startNanos = System.nanoTime();
            long peakBytes = 0;
            while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                peakBytes = Math.max(peakBytes, peakBytes(process));
                if (lastWords.isPresent() && Files.readString(log).contains(lastWords.get())) {
                    return new Check((System.nanoTime() - startNanos) / 1e9, peakBytes);
                }
            }
            if (process.exitValue() != 0 || lastWords.isPresent()) {
                throw new IOException("the check has failed:\n" + Files.readString(log));
            }
            return new Check((System.nanoTime() - startNanos) / 1e9, peakBytes);
        }

        /** 0 if the process has ended, or on a system without {@code /proc}. */
        private static long peakBytes(Process process) {
            try {
                return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).sum();
            } catch (IOException ended) {
                return 0;
            }
        }
    }
}
