package io.lazuli.volume.snapshot.linux;

import com.sun.jna.Native;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.ids.SystemTool;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes system calls in a process that has capabilities over the files of images. That process starts at the first call and
 * keeps no state: descriptors travel with each call. So its death fails only the calls under way. Any thread; it blocks.
 */
public final class FileBroker {

    /** There is one, as there is one {@link IdSpace}. Its process ends with this JVM. */
    public static final FileBroker OF_JVM = new FileBroker();

    private static final long TIMEOUT_SECONDS = 120;
    private static final long SYS_PIDFD_OPEN = 434;
    private static final long SYS_PIDFD_GETFD = 438;
    private static final List<String> JVM_OPTIONS = List.of("-Xms2m", "-Xmx16m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError", "-XX:+DisplayVMOutputToStderr", "-Xlog:disable",
            "--enable-native-access=ALL-UNNAMED");

    /** Null while none runs. */
    private Process process;
    private int socket = -1;

    private FileBroker() {}

    /** As {@link FileCall#run}. Each call has its own socket for the answer, so it can get no other. */
    int run(FileCall call) throws IOException {
        int[] pair = Packet.socketPair();
        Process asked = null;
        try {
            try {
                Packet.setTimeout(pair[0], TIMEOUT_SECONDS);
                asked = send(call.toPacket(pair[1]));
            } finally {
                Libc.close(pair[1]);
            }
            return call.takeAnswer(Packet.receive(pair[0]));
        } catch (IOException e) {
            stop(asked);
            throw new IOException("the process that opens the files of images has failed: " + e.getMessage(), e);
        } finally {
            Libc.close(pair[0]);
        }
    }

    private synchronized Process send(Packet request) throws IOException {
        try {
            if (process == null || !process.isAlive()) {
                stop(process);
                process = command().start();
                socket = socketOf(process);
                Packet.setTimeout(socket, TIMEOUT_SECONDS);
            }
            request.send(socket);
            return process;
        } catch (IOException e) {
            stop(process);
            throw e;
        }
    }

    /** In its own session it outlasts a terminal's signal, after which the node takes its last snapshots. */
    private ProcessBuilder command() throws IOException {
        List<String> words = new ArrayList<>(List.of(SystemTool.require("setsid", "util-linux")));
        words.addAll(IdSpace.get().enter());
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(JVM_OPTIONS);
        words.addAll(List.of("-Djna.tmpdir=" + System.getProperty("jna.tmpdir"),
                "-cp", jarOf(FileBrokerMain.class) + File.pathSeparator + jarOf(Native.class), FileBrokerMain.class.getName()));
        ProcessBuilder builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().retainAll(Set.of("LANG", "LC_ALL", "LC_CTYPE"));
        return builder;
    }

    private static Path jarOf(Class<?> member) {
        return Path.of(URI.create(member.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static int socketOf(Process started) throws IOException {
        CompletableFuture<Void> deadline = CompletableFuture.runAsync(
                started.toHandle()::destroyForcibly, CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        try {
            DataInputStream greeting = new DataInputStream(started.getInputStream());
            return takeDescriptor(greeting.readLong(), greeting.readLong());
        } catch (EOFException e) {
            throw new IOException("it has not started; the node's standard error has the reason", e);
        } finally {
            deadline.cancel(false);
        }
    }

    private static int takeDescriptor(long pid, long descriptor) throws IOException {
        int handle = Packet.check(() -> Libc.syscall(SYS_PIDFD_OPEN, pid, 0L, 0L));
        try {
            return Packet.check(() -> Libc.syscall(SYS_PIDFD_GETFD, handle, descriptor, 0L));
        } finally {
            Libc.close(handle);
        }
    }

    /** It waits for the end, so that no call takes effect after it has failed. */
    private synchronized void stop(Process failed) {
        if (process != null && process == failed) {
            process.destroyForcibly().onExit().completeOnTimeout(process, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
            process = null;
            Libc.close(socket);
            socket = -1;
        }
    }
}
