package io.lazuli.shell.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.lazuli.api.shell.ShellFrame;
import io.lazuli.host.session.SessionStreams;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StreamPumpsTest {

    private record Streams(OutputStream input, InputStream output, InputStream errors) implements SessionStreams {
        @Override
        public void resize(int columns, int rows) {}
    }

    @Test
    void outputWaitsForItsWindowWhileInputGoesOn() throws InterruptedException {
        BlockingQueue<ShellFrame> frames = new LinkedBlockingQueue<>();
        InputStream output = new ByteArrayInputStream(new byte[ShellFrame.WINDOW_FRAMES * ShellFrame.MAX_DATA_BYTES + 1]);
        Streams streams = new Streams(OutputStream.nullOutputStream(), output, InputStream.nullInputStream());
        try (StreamPumps pumps = new StreamPumps(streams, frames::add)) {
            CompletableFuture<Void> drained = pumps.start().toCompletableFuture();
            for (int i = 0; i < ShellFrame.WINDOW_FRAMES; i++) {
                assertInstanceOf(ShellFrame.Output.class, frames.poll(1, TimeUnit.MINUTES));
            }
            pumps.accept(new ShellFrame.Input(new byte[1]));
            assertEquals(new ShellFrame.Ack(), frames.poll(1, TimeUnit.MINUTES));
            assertFalse(drained.isDone());

            pumps.accept(new ShellFrame.Ack());
            drained.orTimeout(1, TimeUnit.MINUTES).join();
            assertEquals(1, frames.size());
        }
    }
}
