package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.DatabaseProcesses;
import io.lazuli.testing.process.SystemCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files and processes of one copy of a database, and what can happen to them. */
record TrialCopy(Path directory) {

    /** Lines of {@code postmaster.pid}, from 0. */
    private static final int PID_LINE = 0;
    private static final int PORT_LINE = 3;
    /** The rewind of a small database takes a fraction of a second. */
    private static final Duration REPAIR_POLL_INTERVAL = Duration.ofMillis(2);

    Path data() {
        return directory.resolve("data");
    }

    Optional<Integer> pid() {
        return lockFileNumber(PID_LINE);
    }

    Optional<Integer> port() {
        return lockFileNumber(PORT_LINE);
    }

    private Optional<Integer> lockFileNumber(int line) {
        return read(data().resolve("postmaster.pid")).lines().skip(line).findFirst().map(String::strip).map(Integer::valueOf);
    }

    /** Of the superuser. */
    String password() {
        return read(directory.resolve("password")).strip();
    }

    List<ProcessHandle> processes() {
        return DatabaseProcesses.in(directory);
    }

    /** Those whose title or command line has one of these texts. */
    List<ProcessHandle> processes(String... titles) {
        return processes().stream().filter(process -> Stream.of(titles)
                .anyMatch(read(Path.of("/proc/" + process.pid() + "/cmdline"))::contains)).toList();
    }

    /** SIGKILL to the postmaster alone. */
    void killPostmaster() {
        long pid = pid().orElseThrow();
        processes().stream().filter(process -> process.pid() == pid).findAny().orElseThrow().destroyForcibly();
    }

    /** SIGKILL to all its processes. */
    void kill() {
        DatabaseProcesses.kill(processes());
    }

    /** SIGSTOP to all its processes. The second round takes those that began during the first. */
    void pause() {
        signal("STOP", processes());
        signal("STOP", processes());
    }

    void resume() {
        signal("CONT", processes());
    }

    /** No more WAL leaves this primary. Pausing the standbys would leave it in their sockets. */
    void stallStandbys() {
        List<ProcessHandle> senders = processes("walsender");
        assertFalse(senders.isEmpty(), "no standby streams");
        signal("STOP", senders);
    }

    /** The server dies, and finds its data gone. */
    void loseData() throws IOException {
        pause();
        Files.move(data(), Files.createTempDirectory(directory, "lost").resolve("data"));
        kill();
    }

    /** As an operator does it, whatever comes of it. The server refuses root. */
    void pgCtl(String command) throws IOException {
        Object owner = Files.getAttribute(data(), "unix:uid");
        List<String> asOwner = !System.getProperty("user.name").equals("root") ? List.of() : owner.equals(0)
                ? List.of("unshare", "-U", "--map-user=nobody") : List.of("setpriv", "--reuid=" + owner, "--clear-groups");
        Process process = new ProcessBuilder(Stream.concat(asOwner.stream(), Stream.of(
                ClientPrograms.ofPostgres("pg_ctl"), command, "--timeout=10", "--pgdata=" + data())).toList())
                .directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("pg_ctl.log").toFile()).start();
        System.out.println("pg_ctl " + command + " has ended with " + process.onExit().join().exitValue());
    }

    List<Path> walSegments() {
        try (Stream<Path> files = Files.list(data().resolve("pg_wal"))) {
            return files.filter(file -> file.getFileName().toString().matches("\\p{XDigit}{24}")).toList();
        } catch (NoSuchFileException whileItIsCopied) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void deleteWal() throws IOException {
        for (Path segment : walSegments()) {
            Files.deleteIfExists(segment);
        }
    }

    void spoilConfiguration() throws IOException {
        Files.writeString(data().resolve("postgresql.auto.conf"), "no such = = line\n");
    }

    /** A pipe that nobody reads blocks a write, as a disk does that hangs. */
    void hangProbes() throws IOException {
        SystemCommands.run("mkfifo", directory.resolve("pipe").toString());
        Files.move(Files.createLink(directory.resolve("link"), directory.resolve("pipe")), directory.resolve("probe"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    void releaseProbes() throws IOException {
        Files.move(Files.createFile(directory.resolve("plain")), directory.resolve("probe"), StandardCopyOption.ATOMIC_MOVE);
        Files.readAllBytes(directory.resolve("pipe"));
        Files.delete(directory.resolve("pipe"));
    }

    /** Returns while a rewind or a base backup runs, or after it if this thread was too slow to see its program. */
    void awaitRepair() {
        Path mark = directory.resolve("unfinished");
        boolean begun = false;
        long beganNanos = System.nanoTime();
        while (!begun || (Files.exists(mark) && processes("/pg_rewind", "/pg_basebackup").isEmpty())) {
            begun |= Files.exists(mark);
            assertTrue(System.nanoTime() - beganNanos < Await.PATIENCE.toNanos(), "the copy is neither rewound nor rebuilt");
            LockSupport.parkNanos(REPAIR_POLL_INTERVAL.toNanos());
        }
    }

    /** The size and time of each file of the data. */
    Map<Path, String> files() throws IOException {
        try (Stream<Path> files = Files.walk(data())) {
            return files.filter(Files::isRegularFile)
                    .collect(Collectors.toMap(file -> file, file -> file.toFile().length() + " " + file.toFile().lastModified()));
        }
    }

    private static void signal(String name, List<ProcessHandle> processes) {
        if (processes.isEmpty()) {
            return;
        }
        try {
            SystemCommands.signal(name, processes.stream().mapToLong(ProcessHandle::pid).toArray());
        } catch (IOException e) {
            // The others get the signal even if one has ended meanwhile.
            if (processes.stream().allMatch(ProcessHandle::isAlive)) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A missing file is empty. */
    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }
}
