package io.lazuli.gateway;

import io.lazuli.gateway.http.RequestHead;
import io.lazuli.spec.web.AnswerGate;
import io.lazuli.spec.web.Barrier;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Holds what one attempt receives from a durable instance. A message leaves only after a barrier that was requested after its
 * arrival. Runs on the client's event loop.
 */
final class HeldAnswer {

    /** Above this the instance is not read on. */
    static final int MAX_BYTES = 1 << 20;

    /** An estimate of what a message takes beside its content. */
    private static final int MESSAGE_BYTES = 256;
    /** Servers often write the head and the body apart, and one barrier should cover both. */
    private static final long LINGER_MILLIS = 5;

    /** Each method may close the answer. */
    interface Listener {

        /** The message is released afterwards. */
        void pass(Object message);

        /** Follows the messages of one barrier. */
        void passed();

        /** No barrier was confirmed. */
        void outcomeUnknown();
    }

    private enum State { EMPTY, LINGERING, AWAITING_BARRIER, CLOSED }

    private final ProxyLoop loop;
    private final Barrier barrier;
    private final Listener listener;
    /** Messages, and as {@link Runnable} the end of the connection that follows them. */
    private final Deque<Object> held = new ArrayDeque<>();
    private State state = State.EMPTY;
    private boolean pastInterimAnswers;
    private long bytes;

    HeldAnswer(ProxyLoop loop, Barrier barrier, Listener listener) {
        this.loop = loop;
        this.barrier = barrier;
        this.listener = listener;
    }

    /** @param gate null if the instance has none */
    static boolean isNeeded(AnswerGate gate, RequestHead request) {
        return gate != null && switch (gate.durability()) {
            case OFF -> false;
            case WRITES -> !request.isHead() && !request.method().equals(HttpMethod.GET)
                    && !request.method().equals(HttpMethod.OPTIONS);
            case ALL -> true;
        };
    }

    /** Returns false for an interim answer, which is not held. The caller keeps its reference. */
    boolean add(Object message) {
        pastInterimAnswers |= message instanceof HttpResponse head && !RequestForwarder.isInterim(head);
        if (pastInterimAnswers) {
            held.add(ReferenceCountUtil.retain(message));
            bytes += sizeOf(message);
            if (message instanceof LastHttpContent || isFull()) {
                requestBarrier();
            } else if (state == State.EMPTY) {
                state = State.LINGERING;
                loop.schedule(this::requestBarrier, LINGER_MILLIS);
            }
        }
        return pastInterimAnswers;
    }

    /** Runs the event after the messages that are held now. */
    void then(Runnable event) {
        if (held.isEmpty()) {
            event.run();
        } else {
            held.add(event);
            requestBarrier();
        }
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    boolean isFull() {
        return bytes >= MAX_BYTES;
    }

    long bytes() {
        return bytes;
    }

    private void requestBarrier() {
        if (state != State.AWAITING_BARRIER && !held.isEmpty()) {
            state = State.AWAITING_BARRIER;
            int covered = held.size();
            loop.shared.barriers.request(barrier, task -> loop.schedule(task, Barriers.BATCH_MILLIS))
                    .thenAccept(stored -> loop.execute(() -> onBarrier(stored, covered)));
        }
    }

    private void onBarrier(boolean stored, int covered) {
        if (state != State.CLOSED && !stored) {
            listener.outcomeUnknown();
        }
        for (int left = covered; stored && state != State.CLOSED && !held.isEmpty()
                && (left > 0 || held.getFirst() instanceof Runnable); left--) {
            passFirst();
        }
        if (state != State.CLOSED) {
            state = State.EMPTY;
            requestBarrier();
            listener.passed();
        }
    }

    private void passFirst() {
        Object first = held.removeFirst();
        if (first instanceof Runnable event) {
            // A client whose answer is cut should get the part before.
            listener.passed();
            if (state != State.CLOSED) {
                event.run();
            }
            return;
        }
        bytes -= sizeOf(first);
        try {
            listener.pass(first);
        } finally {
            ReferenceCountUtil.release(first);
        }
    }

    private static int sizeOf(Object message) {
        return MESSAGE_BYTES + switch (message) {
            case ByteBuf tunnelled -> tunnelled.readableBytes();
            case ByteBufHolder content -> content.content().readableBytes();
            default -> 0;
        };
    }

    /** Drops what is held. */
    void close() {
        state = State.CLOSED;
        held.forEach(ReferenceCountUtil::release);
        held.clear();
        bytes = 0;
    }
}
