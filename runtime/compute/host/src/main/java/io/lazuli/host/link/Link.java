package io.lazuli.host.link;

import io.lazuli.role.EntityException;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of the connection between a run of role code and its node. Either end asks the other. Nothing is sent twice: when
 * the link closes, all open requests fail. {@link Credit} bounds what is under way, and a side that exceeds it loses the link.
 */
public final class Link implements Endpoint {

    private static final Logger LOG = LoggerFactory.getLogger(Link.class);
    private static final int BUFFER_BYTES = 16 << 10;
    /** Requests that wait for credit. Each belongs to an actor that waits for it. */
    private static final int MAX_WAITING_REQUESTS = 100_000;
    /** Bytes that the other side has not read, in frames of the largest size. */
    private static final int MAX_UNREAD_FRAMES = 16;
    /** From the end of a link to the news of how its JVM has ended. The hub offers its steps to nobody meanwhile. */
    private static final long MAX_VERDICT_MILLIS = 5_000;

    private record Open(Credit.Cost cost, CompletableFuture<Reply> reply) {}

    /** @param onWrite runs with the lock, before the other side can see the frame */
    private record Outgoing(byte[] bytes, Credit.Cost cost, Runnable onWrite) {}

    private final int maxFrameBytes;
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> crashed = new CompletableFuture<>();
    private final BlockingQueue<Outgoing> outgoing = new LinkedBlockingQueue<>();
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Open> open = new HashMap<>();
    private final Queue<Outgoing> waiting = new ArrayDeque<>();
    private final Credit ownCredit = new Credit();
    private final Credit othersCredit = new Credit();
    private long unreadBytes;
    /** Null while the link is open. */
    private String closedBecause;

    Link(int maxFrameBytes) {
        this.maxFrameBytes = maxFrameBytes;
    }

    /** Requests may be made before. The server is called by one thread, in the order of the other side's requests. */
    void start(Callable<Socket> connection, Endpoint server) {
        run("link-writer", () -> {
            try (Socket socket = connection.call()) {
                socket.setTcpNoDelay(true);
                closed.thenRun(() -> closeQuietly(socket));
                DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
                run("link-reader", () -> read(in, server));
                return write(new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES)));
            }
        });
    }

    @Override
    public CompletionStage<Reply> ask(Request request) {
        long number = numbers.incrementAndGet();
        byte[] frame = FrameCodec.write(new Frame.Asked(number, request));
        if (frame.length > maxFrameBytes) {
            return RequestException.failed(tooLarge(frame));
        }
        Open asked = new Open(Credit.costOf(request, frame.length), new CompletableFuture<>());
        synchronized (this) {
            if (closedBecause != null || waiting.size() >= MAX_WAITING_REQUESTS) {
                return RequestException.failed(Objects.requireNonNullElse(closedBecause, "too many requests wait for the node"));
            }
            Outgoing sending = new Outgoing(frame, asked.cost(), () -> {});
            if (asked.cost().lane() == Credit.Lane.STORE) {
                waiting.add(sending);
                sendWaiting();
            } else if (ownCredit.take(asked.cost())) {
                send(sending);
            } else {
                return CompletableFuture.completedFuture(Reply.Result.failed(
                        EntityException.Reason.BUSY, "too many commands are under way between an instance and its node"));
            }
            open.put(number, asked);
        }
        return asked.reply();
    }

    /** Completes with the reason, before the open requests fail. */
    public CompletionStage<String> closed() {
        return closed;
    }

    /**
     * On the node's side, it completes at most {@link #MAX_VERDICT_MILLIS} after the link has closed. It is true only if the JVM
     * of the run has ended by itself, and not by a stop, an update or the end of its node.
     */
    public CompletionStage<Boolean> endedByCrash() {
        return closed.thenCompose(why -> crashed.completeOnTimeout(false, MAX_VERDICT_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Closes it, and answers {@link #endedByCrash()}. The first answer counts. */
    void end(String why, boolean byCrash) {
        crashed.complete(byCrash);
        close(why);
    }

    /** The first reason counts. */
    public void close(String why) {
        List<Open> failed;
        synchronized (this) {
            if (closedBecause != null) {
                return;
            }
            closedBecause = why;
            failed = List.copyOf(open.values());
            open.clear();
            waiting.clear();
            outgoing.clear();
        }
        closed.complete(why);
        failed.forEach(request -> request.reply().completeExceptionally(new RequestException(why)));
    }

    private void sendWaiting() {
        while (!waiting.isEmpty() && ownCredit.take(waiting.peek().cost())) {
            send(waiting.remove());
        }
    }

    /** @return whether the other side reads enough */
    private synchronized boolean send(Outgoing frame) {
        if (closedBecause == null) {
            unreadBytes += frame.bytes().length;
            outgoing.add(frame);
        }
        return unreadBytes <= (long) MAX_UNREAD_FRAMES * maxFrameBytes;
    }

    private Void write(DataOutputStream out) throws IOException, InterruptedException {
        while (true) {
            Outgoing frame = outgoing.take();
            synchronized (this) {
                unreadBytes -= frame.bytes().length;
                frame.onWrite().run();
            }
            out.writeInt(frame.bytes().length);
            out.write(frame.bytes());
            if (outgoing.isEmpty()) {
                out.flush();
            }
        }
    }

    private Void read(DataInputStream in, Endpoint server) throws IOException {
        while (true) {
            int length = in.readInt();
            if (length < 0 || length > maxFrameBytes) {
                throw new IOException("a frame claims to have " + length + " bytes");
            }
            switch (FrameCodec.read(in.readNBytes(length))) {
                case Frame.Asked asked -> serve(asked, length, server);
                case Frame.Answered answered -> settle(answered.number()).complete(answered.reply());
                case Frame.Failed failed -> settle(failed.number()).completeExceptionally(new RequestException(failed.message()));
            }
        }
    }

    private synchronized CompletableFuture<Reply> settle(long number) throws IOException {
        Open request = open.remove(number);
        if (request == null) {
            throw new IOException("an answer to no request");
        }
        ownCredit.giveBack(request.cost());
        sendWaiting();
        return request.reply();
    }

    private void serve(Frame.Asked asked, int frameBytes, Endpoint server) throws IOException {
        long number = asked.number();
        Credit.Cost cost = Credit.costOf(asked.request(), frameBytes);
        synchronized (this) {
            if (!othersCredit.take(cost)) {
                throw new IOException("a request without credit");
            }
        }
        CompletableFuture.completedFuture(asked.request()).thenCompose(server::ask)
                .thenApply(reply -> FrameCodec.write(new Frame.Answered(number, reply)))
                .thenApply(frame -> frame.length > maxFrameBytes ? failure(number, tooLarge(frame)) : frame)
                .exceptionally(failure -> failure(number, RequestException.messageOf(failure)))
                .thenAccept(frame -> {
                    if (!send(new Outgoing(frame, cost, () -> othersCredit.giveBack(cost)))) {
                        close("the answers on the link between role and node are not read");
                    }
                });
    }

    private static byte[] failure(long number, String message) {
        return FrameCodec.write(new Frame.Failed(number, RequestException.shortened(message)));
    }

    private String tooLarge(byte[] frame) {
        return frame.length + " bytes cannot pass between this role and its node at once; at most " + maxFrameBytes;
    }

    /** Ends the waits of both threads on the socket. */
    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("the socket of a link did not close", e);
        }
    }

    /** Platform threads: a virtual one is woken by way of a poller and a carrier, which costs more than a frame. */
    private void run(String name, Callable<Void> work) {
        Thread thread = Thread.ofPlatform().daemon().name(name).inheritInheritableThreadLocals(false).start(() -> {
            try {
                work.call();
            } catch (EOFException e) {
                close("the link between role and node was closed");
            } catch (Throwable e) {
                close("the link between role and node has failed: " + RequestException.messageOf(e));
            }
        });
        closed.thenRun(() -> {
            if (thread != Thread.currentThread()) {
                thread.interrupt();
            }
        });
    }
}
