package io.lazuli.network.router;

import com.sun.jna.LastErrorException;
import io.lazuli.network.router.RouterMessage.Verb;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The process that has the capabilities over a node's networks. A process with threads cannot enter a user namespace, so the
 * node cannot do this itself. It decides nothing, sees no traffic, and ends with its standard input. A network namespace belongs
 * to a thread, and passes to the processes that the thread starts.
 */
public final class RouterMain {

    private static final long COMMAND_TIMEOUT_SECONDS = 20;
    private static final int MAX_COMPLAINT_BYTES = 400;
    private static final String OWN_NAMESPACE = "/proc/thread-self/ns/net";

    private final Libc libc;
    private final int router;
    private final DataOutputStream answers =
            new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));

    private RouterMain() throws IOException {
        libc = Libc.load();
        router = libc.open(OWN_NAMESPACE, Libc.O_CLOEXEC);
    }

    public static void main(String[] arguments) throws IOException {
        new RouterMain().serve(new DataInputStream(System.in));
    }

    /** Connections wait for sockets, so slow requests have another thread. The node sends those one at a time. */
    private void serve(DataInputStream requests) throws IOException {
        Executor slow = Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
        try {
            while (true) {
                RouterMessage request = RouterMessage.read(requests);
                if (request.verb() == Verb.SOCKETS || request.verb() == Verb.CLOSE) {
                    answer(request);
                } else {
                    slow.execute(() -> answer(request));
                }
            }
        } catch (EOFException nodeHasEnded) {
            Runtime.getRuntime().halt(0);
        }
    }

    private void answer(RouterMessage request) {
        RouterMessage answer;
        try {
            libc.setns(request.namespace() == RouterMessage.ROUTER ? router : request.namespace(), Libc.CLONE_NEWNET);
            answer = new RouterMessage(request.id(), Verb.DONE, RouterMessage.ROUTER, perform(request));
        } catch (IOException | InterruptedException | RuntimeException e) {
            answer = new RouterMessage(request.id(), Verb.FAILED, RouterMessage.ROUTER, List.of(String.valueOf(e.getMessage())));
        }
        synchronized (answers) {
            try {
                answer.write(answers);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private List<String> perform(RouterMessage request) throws IOException, InterruptedException {
        List<String> words = request.words();
        List<String> descriptors = new ArrayList<>();
        switch (request.verb()) {
            case UNSHARE -> {
                libc.unshare(Libc.CLONE_NEWNET);
                descriptors.add(Integer.toString(libc.open(OWN_NAMESPACE, Libc.O_CLOEXEC)));
            }
            case SOCKETS -> addSockets(request, descriptors);
            case CLOSE -> close(words);
            case SYSCTL -> {
                for (String word : words) {
                    String[] pair = word.split("=", 2);
                    Files.writeString(Path.of("/proc/sys/net", pair[0]), pair[1], StandardOpenOption.WRITE);
                }
            }
            case RUN -> run(words.subList(1, words.size()), words.getFirst());
            case DONE, FAILED -> throw new IOException(request.verb() + " is no request");
        }
        return descriptors;
    }

    private void addSockets(RouterMessage request, List<String> descriptors) {
        try {
            while (descriptors.size() < request.number(2)) {
                descriptors.add(Integer.toString(
                        libc.socket(request.number(0), request.number(1) | Libc.O_NONBLOCK | Libc.O_CLOEXEC, 0)));
            }
        } catch (LastErrorException e) {
            close(descriptors);
            throw e;
        }
    }

    private void close(List<String> descriptors) {
        descriptors.forEach(descriptor -> libc.close(Integer.parseInt(descriptor)));
    }

    private static void run(List<String> command, String input) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        CompletableFuture.delayedExecutor(COMMAND_TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(process.toHandle()::destroyForcibly);
        try (OutputStream script = process.getOutputStream()) {
            script.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String complaint = new String(process.getInputStream().readNBytes(MAX_COMPLAINT_BYTES), StandardCharsets.UTF_8);
        process.getInputStream().transferTo(OutputStream.nullOutputStream());
        if (process.waitFor() != 0) {
            throw new IOException(command.getFirst() + " has failed: " + complaint.replaceAll("[\\s^]+", " ").strip());
        }
    }
}
