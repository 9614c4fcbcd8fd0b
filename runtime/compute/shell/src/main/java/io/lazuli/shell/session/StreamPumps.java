package io.lazuli.shell.session;

import io.lazuli.api.shell.ShellFrame;
import io.lazuli.api.shell.ShellFrame.Exit;
import io.lazuli.host.session.SessionStreams;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads that move the bytes of one command's blocking streams. Its methods do not block. */
final class StreamPumps implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StreamPumps.class);

    private final SessionStreams streams;
    private final Consumer<ShellFrame> frames;
    /** The relay holds the client to its window, which bounds this. */
    private final BlockingQueue<byte[]> input = new LinkedBlockingQueue<>();
    private final Semaphore outputWindow = new Semaphore(ShellFrame.WINDOW_FRAMES, true);
    private final List<Thread> threads = new ArrayList<>();

    /** @param frames takes output and acknowledgements, on any thread */
    StreamPumps(SessionStreams streams, Consumer<ShellFrame> frames) {
        this.streams = streams;
        this.frames = frames;
    }

    /** Completes when all output has become frames. */
    CompletionStage<Void> start() {
        startThread(this::writeInput);
        return CompletableFuture.allOf(
                CompletableFuture.runAsync(() -> readOutput(streams.output(), false), this::startThread),
                CompletableFuture.runAsync(() -> readOutput(streams.errors(), true), this::startThread));
    }

    void accept(ShellFrame frame) {
        switch (frame) {
            case ShellFrame.Input(byte[] bytes) -> input.add(bytes);
            case ShellFrame.Ack() -> outputWindow.release();
            case ShellFrame.Resize(int columns, int rows) -> resize(columns, rows);
            default -> { }
        }
    }

    /** It leaves the input open, so that a command does not take a part of its input for the whole. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }

    private void resize(int columns, int rows) {
        try {
            streams.resize(columns, rows);
        } catch (IOException e) {
            LOG.debug("a terminal was not resized", e);
        }
    }

    private void startThread(Runnable pump) {
        threads.add(Thread.ofPlatform().daemon().name("shell-stream").start(pump));
    }

    private void writeInput() {
        OutputStream command = streams.input();
        try {
            for (byte[] bytes = input.take(); bytes.length > 0; bytes = input.take()) {
                command.write(bytes);
                command.flush();
                frames.accept(new ShellFrame.Ack());
            }
            command.close();
        } catch (IOException | InterruptedException e) {
            LOG.debug("a command takes no more input: {}", e.toString());
        }
    }

    private void readOutput(InputStream command, boolean error) {
        byte[] buffer = new byte[ShellFrame.MAX_DATA_BYTES];
        try {
            for (int length = command.read(buffer); length >= 0; length = command.read(buffer)) {
                outputWindow.acquire();
                frames.accept(new ShellFrame.Output(error, Arrays.copyOf(buffer, length)));
            }
        } catch (IOException | InterruptedException e) {
            frames.accept(Exit.failed("the command's output cannot be read: " + e.getMessage()));
        }
    }
}
