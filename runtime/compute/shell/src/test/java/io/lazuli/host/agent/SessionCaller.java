package io.lazuli.host.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.session.Session;
import io.lazuli.host.session.SessionStreams;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Uses a session as a person or a script does. It hangs up after a while, so no read waits for ever. */
record SessionCaller(Session session) implements AutoCloseable {

    SessionCaller {
        CompletableFuture.delayedExecutor(AgentFixture.PATIENCE.toSeconds(), TimeUnit.SECONDS).execute(session::close);
    }

    SessionStreams streams() {
        return session.started().toCompletableFuture().join();
    }

    SessionCaller type(String text) throws IOException {
        streams().input().write(text.getBytes(UTF_8));
        streams().input().flush();
        return this;
    }

    SessionCaller expect(String text) throws IOException {
        for (StringBuilder shown = new StringBuilder(); shown.indexOf(text) < 0;) {
            int next = streams().output().read();
            assertTrue(next >= 0, () -> "'" + text + "' is not in: " + shown);
            shown.append((char) next);
        }
        return this;
    }

    /** Ends the input, and returns the rest of the output, the errors and the exit code, with bars between them. */
    String result() throws IOException {
        try (session) {
            streams().input().close();
            return new String(streams().output().readAllBytes(), UTF_8) + "|"
                    + new String(streams().errors().readAllBytes(), UTF_8) + "|" + exit().exitCode();
        }
    }

    Session.Exit exit() {
        return session.ended().toCompletableFuture().join();
    }

    String refusal() {
        try (session) {
            return session.started().handle((streams, failure) -> String.valueOf(failure)).toCompletableFuture().join();
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
