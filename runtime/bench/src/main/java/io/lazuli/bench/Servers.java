package io.lazuli.bench;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The other programs that a benchmark runs, on the loopback address. Any thread may end them. */
final class Servers implements AutoCloseable {

    private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final long START_POLL_MILLIS = 100;

    private final Path directory;
    private final List<Process> processes = new CopyOnWriteArrayList<>();

    /** @param directory in which they run, and which gets their output */
    Servers(Path directory) {
        this.directory = directory;
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(GatewayProcess.LOOPBACK))) {
            return socket.getLocalPort();
        }
    }

    Process start(String name, List<String> command) throws IOException {
        processes.add(new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log(name).toFile()).start());
        return processes.getLast();
    }

    /** Returns when the program listens. */
    Process start(String name, int port, List<String> command) throws IOException, InterruptedException {
        Process process = start(name, command);
        awaitPort(name, process, port);
        return process;
    }

    void awaitPort(String name, Process process, int port) throws IOException, InterruptedException {
        for (long since = System.nanoTime(); process.isAlive() && System.nanoTime() - since < START_TIMEOUT_NANOS; ) {
            try {
                new Socket(GatewayProcess.LOOPBACK, port).close();
                return;
            } catch (ConnectException notYet) {
                Thread.sleep(START_POLL_MILLIS);
            }
        }
        throw new IOException(name + " did not start:\n" + Files.readString(log(name)));
    }

    /** Runs a program to its end, and returns its output. */
    String run(String name, List<String> command) throws IOException, InterruptedException {
        if (start(name, command).waitFor() != 0) {
            throw new IOException(name + " failed:\n" + Files.readString(log(name)));
        }
        return Files.readString(log(name));
    }

    /** Ends the newest first, since a server may wait for its clients. More can be started afterwards. */
    @Override
    public synchronized void close() {
        while (!processes.isEmpty()) {
            Process process = processes.removeLast();
            process.destroy();
            process.onExit().join();
        }
    }

    Path log(String name) {
        return directory.resolve(name + ".out");
    }
}
