package io.lazuli.gateway.translation;

import static io.netty.handler.codec.http2.Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;
import static io.netty.handler.codec.http2.Http2CodecUtil.DEFAULT_WINDOW_SIZE;
import static io.netty.handler.codec.http2.Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE;
import static io.netty.handler.codec.http2.Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS;

import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of an HTTP/2 connection, which a test writes and reads as the text of HTTP/1.1. It shares no code with the gateway.
 *
 * <p>Each request is a stream, and streams are read in their order. A reset reads as the end of the input. What is not read
 * closes its stream's window. A server takes one stream at a time, so the gateway connects to it as often as by HTTP/1.
 */
public final class Http2Translator {

    private static final Logger LOG = LoggerFactory.getLogger(Http2Translator.class);
    private static final int STREAM_WINDOW_BYTES = 1 << 20;
    /** No test sends more on one connection. */
    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;

    private static final class Stream {

        final int id;
        final ReceivedText text;
        /** Bytes sent, less window updates. */
        long usedWindowBytes;
        int consumedBytes;
        Optional<Http2Error> reset = Optional.empty();

        Stream(int id, boolean answersHead) {
            this.id = id;
            text = new ReceivedText(answersHead);
        }
    }

    private final FrameSocket socket;
    private final boolean server;
    private final long timeoutNanos;
    private final SentText sent;
    private final NavigableMap<Integer, Stream> streams = new TreeMap<>();
    private long connectionWindowBytes = DEFAULT_WINDOW_SIZE;
    private int initialWindowBytes = DEFAULT_WINDOW_SIZE;
    private boolean answersHead;
    private boolean awaitsPing;
    private boolean goingAway;
    private boolean ended;
    private Optional<Throwable> violation = Optional.empty();

    /** Waits are as long as the socket's timeout. */
    public Http2Translator(Socket connected, boolean server) throws IOException {
        this.server = server;
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(connected.getSoTimeout());
        connected.setSoTimeout(0);
        socket = new FrameSocket(connected);
        sent = new SentText(this, connected instanceof SSLSocket ? "https" : "http");
        if (!server) {
            socket.writePreface();
        }
        socket.write(Http2FrameTypes.SETTINGS, 0, 0, ByteBuffer.allocate(12).putChar(SETTINGS_MAX_CONCURRENT_STREAMS).putInt(1)
                .putChar(SETTINGS_INITIAL_WINDOW_SIZE).putInt(STREAM_WINDOW_BYTES).array());
        socket.writeWindowUpdate(0, CONNECTION_WINDOW_BYTES);
        socket.flush();
        Thread.startVirtualThread(this::receiveAll);
    }

    /** Returns when the frames are in the socket. */
    public synchronized void write(byte[] text) throws IOException {
        sent.write(ByteBuffer.wrap(text));
        socket.flush();
    }

    /** Ends an answer that by HTTP/1 would end with its connection. */
    public synchronized void finish() {
        try {
            sent.close();
            socket.flush();
        } catch (IOException e) {
            LOG.debug("The gateway has left first", e);
        }
    }

    /** The next part of the text, or nothing at its end. A client's text also ends with the answer to its last request. */
    public synchronized Optional<byte[]> read() {
        await(() -> hasPart() || isAtEnd());
        return unread().flatMap(stream -> stream.text.poll().map(part -> consume(stream, part)));
    }

    public synchronized boolean hasInput() {
        catchUp();
        return hasPart();
    }

    public synchronized boolean takesStreams() {
        // The first PING may overtake a task that the event loop has been given.
        catchUp();
        catchUp();
        return !goingAway && !ended;
    }

    /** The answer to a PING comes after all that the gateway has sent before. */
    private void catchUp() {
        awaitsPing = true;
        socket.write(Http2FrameTypes.PING, 0, 0, new byte[Long.BYTES]);
        flushControlFrames();
        await(() -> !awaitsPing);
    }

    private Optional<Stream> unread() {
        return streams.values().stream().filter(stream -> !stream.text.isConsumed()).findFirst();
    }

    private boolean hasPart() {
        return unread().filter(stream -> stream.text.hasPart()).isPresent();
    }

    private boolean isAtEnd() {
        return unread().map(stream -> stream.reset.isPresent())
                .orElseGet(() -> !streams.isEmpty() && (!server || newest().reset.isPresent()));
    }

    private byte[] consume(Stream stream, ReceivedText.Part part) {
        stream.consumedBytes += part.windowBytes();
        if (stream.consumedBytes >= STREAM_WINDOW_BYTES / 2) {
            socket.writeWindowUpdate(stream.id, stream.consumedBytes);
            stream.consumedBytes = 0;
            flushControlFrames();
        }
        return part.bytes();
    }

    private Stream newest() {
        return streams.lastEntry().getValue();
    }

    void openStream(boolean headRequest) {
        int id = 2 * streams.size() + 1;
        streams.put(id, new Stream(id, headRequest));
    }

    boolean answersHead() {
        return answersHead;
    }

    void goAway() {
        socket.write(Http2FrameTypes.GO_AWAY, 0, 0, ByteBuffer.allocate(Long.BYTES).putInt(server ? newest().id : 0).array());
    }

    void sendHeaders(Http2Headers fields, boolean last) {
        socket.writeHeaders(newest().id, fields, last);
    }

    void sendData(ByteBuffer data, boolean last) throws IOException {
        Stream stream = newest();
        do {
            if (data.hasRemaining() && windowBytes(stream) <= 0) {
                socket.flush();
                await(() -> windowBytes(stream) > 0 || stream.reset.isPresent());
            }
            if (ended || stream.reset.isPresent()) {
                throw new IOException(stream.reset.map(code -> "reset with " + code).orElse("the connection has ended"));
            }
            byte[] payload = new byte[Math.clamp(windowBytes(stream), 0, Math.min(data.remaining(), DEFAULT_MAX_FRAME_SIZE))];
            data.get(payload);
            stream.usedWindowBytes += payload.length;
            connectionWindowBytes -= payload.length;
            socket.write(Http2FrameTypes.DATA, last && !data.hasRemaining() ? Http2Flags.END_STREAM : 0, stream.id, payload);
        } while (data.hasRemaining());
    }

    private long windowBytes(Stream stream) {
        return Math.min(connectionWindowBytes, initialWindowBytes - stream.usedWindowBytes);
    }

    /** Its failures are no IOExceptions, which a test could take for an expected end. */
    private synchronized void await(BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        try {
            while (!ended && !condition.getAsBoolean()) {
                if (deadlineNanos - System.nanoTime() <= 0) {
                    throw new AssertionError("the gateway is silent");
                }
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
        if (violation.isPresent()) {
            throw new AssertionError("the gateway has broken the protocol", violation.get());
        }
    }

    private void receiveAll() {
        try {
            if (server) {
                socket.readPreface();
            }
            while (true) {
                receive(socket.read());
            }
        } catch (IOException closed) {
            end(Optional.empty());
        } catch (Http2Exception | RuntimeException | AssertionError e) {
            end(Optional.of(e));
        }
    }

    private synchronized void end(Optional<Throwable> cause) {
        ended = true;
        violation = cause;
        notifyAll();
    }

    private synchronized void receive(FrameSocket.Frame frame) throws Http2Exception {
        Stream stream = streams.get(frame.streamId());
        switch (frame.type()) {
            case Http2FrameTypes.HEADERS -> headersReceived(frame, socket.fieldsOf(frame));
            case Http2FrameTypes.DATA -> stream.text.data(frame.payload().array(), frame.flags().endOfStream());
            case Http2FrameTypes.RST_STREAM -> stream.reset = Optional.of(Http2Error.valueOf(frame.payload().getInt()));
            case Http2FrameTypes.SETTINGS -> settingsReceived(frame);
            case Http2FrameTypes.PING -> pingReceived(frame);
            case Http2FrameTypes.WINDOW_UPDATE -> windowUpdated(frame.streamId(), frame.payload().getInt());
            case Http2FrameTypes.GO_AWAY -> goingAway = true;
            default -> throw new AssertionError("unexpected: " + frame);
        }
        flushControlFrames();
        notifyAll();
    }

    private void headersReceived(FrameSocket.Frame frame, Http2Headers fields) {
        if (fields.method() != null) {
            answersHead = "HEAD".contentEquals(fields.method());
            streams.put(frame.streamId(), new Stream(frame.streamId(), false));
        }
        streams.get(frame.streamId()).text.headers(fields, frame.flags().endOfStream());
    }

    private void settingsReceived(FrameSocket.Frame frame) {
        while (frame.payload().hasRemaining()) {
            char key = frame.payload().getChar();
            int value = frame.payload().getInt();
            if (key == SETTINGS_INITIAL_WINDOW_SIZE) {
                initialWindowBytes = value;
            }
        }
        if (!frame.flags().ack()) {
            socket.write(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, new byte[0]);
        }
    }

    private void pingReceived(FrameSocket.Frame frame) {
        if (frame.flags().ack()) {
            awaitsPing = false;
        } else {
            socket.write(Http2FrameTypes.PING, Http2Flags.ACK, 0, frame.payload().array());
        }
    }

    private void windowUpdated(int streamId, int bytes) {
        if (streamId == 0) {
            connectionWindowBytes += bytes;
        } else {
            streams.get(streamId).usedWindowBytes -= bytes;
        }
    }

    private void flushControlFrames() {
        try {
            socket.flush();
        } catch (IOException e) {
            LOG.debug("The gateway has closed; what it sent before is still read", e);
        }
    }
}
