package io.lazuli.network.router;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.network.router.RouterMessage.Verb;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's end of a {@link RouterMain}. Any thread. */
public final class RouterProcess implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RouterProcess.class);
    private static final int MAX_PENDING_REQUESTS = 4_096;
    private static final long TIMEOUT_SECONDS = 60;
    private static final int MAX_COMPLAINT_BYTES = 400;
    private static final List<String> JVM_OPTIONS = List.of("-Xms2m", "-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError", "-XX:+DisplayVMOutputToStderr", "-Xlog:disable",
            "--enable-native-access=ALL-UNNAMED");

    final Programs programs;
    final Libc libc;
    /** The router's user namespace lies below it, so that the runs of images can enter their networks from there. */
    final IdSpace ids = IdSpace.get();
    private final Process process;
    private final DataOutputStream requests;
    private final ExecutorService writer =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("router-requests").factory());
    private final Map<Integer, CompletableFuture<RouterMessage>> pending = new ConcurrentHashMap<>();
    private final AtomicInteger lastId = new AtomicInteger();
    private final CompletableFuture<String> ended = new CompletableFuture<>();

    /** Starts the process in new user and network namespaces, and in a session that a terminal's signals do not reach. */
    public RouterProcess(Programs programs) throws IOException {
        this.programs = programs;
        this.libc = Libc.load();
        ProcessBuilder builder = new ProcessBuilder(programs.setsid());
        builder.command().addAll(ids.exists() ? ids.enter() : List.of());
        builder.command().addAll(List.of(programs.unshare(), "--map-user=" + Integer.toUnsignedString(libc.geteuid()),
                "--map-group=" + Integer.toUnsignedString(libc.getegid()), "--keep-caps", "--net",
                Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        builder.command().addAll(JVM_OPTIONS);
        builder.command().addAll(List.of("-Djna.tmpdir=" + System.getProperty("jna.tmpdir"),
                "-cp", jarOf(RouterMain.class) + File.pathSeparator + jarOf(Native.class), RouterMain.class.getName()));
        builder.environment().keySet().retainAll(Set.of("LANG", "LC_ALL", "LC_CTYPE"));
        this.process = builder.start();
        this.requests = new DataOutputStream(process.getOutputStream());
        Thread.ofPlatform().daemon().name("router-answers").start(this::readAnswers);
    }

    private static Path jarOf(Class<?> member) {
        return Path.of(URI.create(member.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /** The network namespace to which all others are linked. */
    public Namespace own() {
        return new Namespace(this, RouterMessage.ROUTER);
    }

    /** Makes an empty one. It blocks. */
    public Namespace newNamespace() throws IOException {
        return new Namespace(this, await(ask(Verb.UNSHARE, RouterMessage.ROUTER, List.of())).number(0));
    }

    public long pid() {
        return process.pid();
    }

    /** Completes with the reason. */
    public CompletionStage<String> ended() {
        return ended;
    }

    public boolean hasEnded() {
        return ended.isDone();
    }

    /** Requests are taken in the order of these calls. Only sockets are asked for without waiting, so they have the limit. */
    CompletableFuture<RouterMessage> ask(Verb verb, int namespace, List<String> words) {
        if (verb == Verb.SOCKETS && pending.size() >= MAX_PENDING_REQUESTS) {
            return CompletableFuture.failedFuture(new IOException("the node's network hub is busy"));
        }
        RouterMessage request = new RouterMessage(lastId.incrementAndGet(), verb, namespace, words);
        CompletableFuture<RouterMessage> answer = new CompletableFuture<>();
        pending.put(request.id(), answer);
        try {
            writer.execute(() -> write(request));
        } catch (RejectedExecutionException e) {
            pending.remove(request.id());
            answer.completeExceptionally(new IOException(ended.join(), e));
        }
        return answer;
    }

    /** A router that does not answer is ended, because its state is not known any more. */
    <T> T await(CompletableFuture<T> answer) throws IOException {
        try {
            return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (TimeoutException e) {
            close();
            throw new IOException("the node's network hub has not answered within " + TIMEOUT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the wait for the network hub was interrupted", e);
        }
    }

    /** Moves the descriptors that an answer names into this process. */
    List<DetachedSocket> take(RouterMessage answer) {
        List<DetachedSocket> sockets = new ArrayList<>();
        int handle = -1;
        try {
            handle = libc.syscall(Libc.PIDFD_OPEN, pid(), 0L);
            for (String descriptor : answer.words()) {
                sockets.add(new DetachedSocket(libc,
                        libc.syscall(Libc.PIDFD_GETFD, (long) handle, Long.parseLong(descriptor), 0L)));
            }
            return sockets;
        } catch (LastErrorException e) {
            sockets.forEach(DetachedSocket::close);
            throw new CompletionException(new IOException("pidfd_getfd has failed: " + e.getMessage(), e));
        } finally {
            libc.close(handle);
            var unused = ask(Verb.CLOSE, RouterMessage.ROUTER, answer.words());
        }
    }

    private void write(RouterMessage request) {
        try {
            request.write(requests);
        } catch (IOException e) {
            LOG.debug("The network hub takes no more requests", e);
        }
    }

    private void readAnswers() {
        try (DataInputStream answers = new DataInputStream(process.getInputStream())) {
            while (true) {
                RouterMessage answer = RouterMessage.read(answers);
                CompletableFuture<RouterMessage> waiting = pending.remove(answer.id());
                if (answer.verb() == Verb.DONE) {
                    waiting.complete(answer);
                } else {
                    waiting.completeExceptionally(new IOException(answer.words().getFirst()));
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("The network hub gives no more answers", e);
        } finally {
            close();
            ended.complete("the node's network hub has ended" + complaintOf(process));
            writer.shutdownNow();
            pending.values().forEach(waiting -> waiting.completeExceptionally(new IOException(ended.join())));
        }
    }

    /** What a process that has ended or was killed has said, after a colon. */
    private static String complaintOf(Process ended) {
        try {
            return new String(ended.getErrorStream().readNBytes(MAX_COMPLAINT_BYTES), StandardCharsets.UTF_8).lines().findFirst()
                    .map(line -> ": " + line).orElse("");
        } catch (IOException e) {
            return ": " + e.getMessage();
        }
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly();
    }
}
