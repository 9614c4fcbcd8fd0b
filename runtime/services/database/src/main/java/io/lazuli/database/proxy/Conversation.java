package io.lazuli.database.proxy;

import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Knows which requests of a session are open, and whether a cancel or a timeout can have hit one. A request is all that one
 * ReadyForQuery answers. Where a server skips one after an error, it stays open here, which errs on the safe side.
 */
final class Conversation {

    /** Whether bytes of the server may tell of a commit that no standby has. The worst comes last. */
    enum Doubt {
        NONE,
        /** The request has lasted long enough for a timeout. Only the server's log tells whether one has hit it. */
        SLOW,
        CANCELLED
    }

    /** A shorter timeout is noticed only by the server's warning. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A procedure can commit, and then tell so by a notice or end with an error. */
    private static final String MAY_TELL_OF_COMMIT = "CZEN";
    private static final char QUERY = 'Q';
    private static final char FUNCTION_CALL = 'F';
    private static final char EXECUTE = 'E';
    private static final char SYNC = 'S';
    private static final char COPY_DONE = 'c';
    /** Password, Flush, Terminate, CopyData and CopyFail. */
    private static final String BEGIN_NO_REQUEST = "pHXdf";
    private static final char COPY_IN = 'G';
    private static final char COMMAND_COMPLETE = 'C';
    private static final byte NO_TRANSACTION = 'I';

    private final MessageScanner client = new MessageScanner((type, lastByte) -> clientSent(type));
    private final MessageScanner server = new MessageScanner(this::serverSent);
    private long requests;
    private long answers;
    private boolean awaitsSync;
    private boolean inTransaction;
    private boolean copying;
    private int syncsAfterCommand;
    /** A server ignores these. Drivers send one before they know that their statement is a COPY. */
    private int syncsDuringCopy;
    private int cancelsOnTheirWay;
    private long lastCancellableRequest;
    /** No open request has begun earlier. */
    private long openSinceNanos;
    /** The requests after this one have begun after {@link #markNanos}. So a pipeline that never empties does not look slow. */
    private long markedRequest;
    private long markNanos;
    private long nowNanos;
    private Doubt doubt = Doubt.NONE;

    /** False if a length is impossible. The time is monotonic. */
    boolean scanRequests(ByteBuf bytes, long nanos) {
        if (!hasOpenRequest()) {
            openSinceNanos = nanos;
            markNanos = nanos;
        }
        return client.scan(bytes);
    }

    /** For all that follows the login. It is empty if a length is impossible. */
    Optional<Doubt> scanAnswers(ByteBuf bytes, long nanos) {
        nowNanos = nanos;
        doubt = isInDoubt() ? Doubt.CANCELLED : Doubt.NONE;
        return server.scan(bytes) ? Optional.of(doubt) : Optional.empty();
    }

    MessageScanner client() {
        return client;
    }

    MessageScanner server() {
        return server;
    }

    boolean hasOpenRequest() {
        return answers < begunRequests();
    }

    boolean isBetweenTransactions() {
        return !hasOpenRequest() && !inTransaction && server.isBetweenMessages();
    }

    void cancelBegins() {
        cancelsOnTheirWay++;
    }

    /** The backend has its signal, or will never get it. It forgets a signal when it reads its next command. */
    void cancelHasArrived() {
        cancelsOnTheirWay--;
        lastCancellableRequest = begunRequests();
    }

    /** Whether the server's next bytes may tell of a commit whose wait for a standby was cancelled. */
    boolean isInDoubt() {
        return cancelsOnTheirWay > 0 || answers < lastCancellableRequest;
    }

    private long begunRequests() {
        return requests + (awaitsSync || !client.isBetweenMessages() ? 1 : 0);
    }

    private void clientSent(char type) {
        switch (type) {
            case QUERY, FUNCTION_CALL, SYNC -> {
                requests++;
                awaitsSync = false;
                syncsAfterCommand = type == SYNC ? syncsAfterCommand + 1 : 0;
            }
            case EXECUTE -> {
                awaitsSync = true;
                syncsAfterCommand = 0;
            }
            case COPY_DONE -> {
                syncsDuringCopy = syncsAfterCommand;
                awaitsSync |= syncsAfterCommand > 0;
                syncsAfterCommand = 0;
            }
            default -> awaitsSync |= BEGIN_NO_REQUEST.indexOf(type) < 0;
        }
    }

    private void serverSent(char type, byte lastByte) {
        if (server.tellsOfCancelledWait()) {
            lastCancellableRequest = Math.max(lastCancellableRequest, Math.min(answers + 1, begunRequests()));
            doubt = Doubt.CANCELLED;
        } else if (doubt == Doubt.NONE && MAY_TELL_OF_COMMIT.indexOf(type) >= 0 && hasOpenRequest()
                && nowNanos - openSinceNanos >= SLOW_NANOS) {
            doubt = Doubt.SLOW;
        }
        if (type == Message.READY) {
            answers = Math.min(requests, answers + 1);
            if (answers >= markedRequest) {
                openSinceNanos = markNanos;
                markedRequest = begunRequests();
                markNanos = nowNanos;
            }
            inTransaction = lastByte != NO_TRANSACTION;
            copying = false;
        } else if (type == COPY_IN) {
            copying = true;
        } else if (type == COMMAND_COMPLETE && copying) {
            copying = false;
            requests -= syncsDuringCopy;
            syncsDuringCopy = 0;
        }
    }
}
