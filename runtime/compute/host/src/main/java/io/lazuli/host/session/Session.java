package io.lazuli.host.session;

import java.util.concurrent.CompletionStage;

/** One command whose input and output are a caller's. Any thread; no method blocks. */
public interface Session extends AutoCloseable {

    /**
     * @param exitCode 128 plus its number for a signal
     * @param reason a line for people if the node has ended the command; else empty
     */
    record Exit(int exitCode, String reason) {}

    /** It fails with a {@link io.lazuli.host.StartFailure}. */
    CompletionStage<SessionStreams> started();

    /** Completes when all its processes have ended. Output may still be unread. It fails if the start has failed. */
    CompletionStage<Exit> ended();

    /** Cancels the start, or ends all its processes, and so all reads and writes. It must also follow the end. */
    @Override
    void close();
}
