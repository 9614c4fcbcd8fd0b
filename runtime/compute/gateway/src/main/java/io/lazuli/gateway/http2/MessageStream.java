package io.lazuli.gateway.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.ReferenceCountUtil;

/** One stream with flow control in both directions. Once it is closed, it ignores all calls and makes none. */
public abstract class MessageStream {

    /** In place of an error code: both sides have ended the stream, or its connection is lost. */
    public static final long NOT_RESET = -1;

    private static final int HIGH_WATER_BYTES = 64 << 10;
    private static final int LOW_WATER_BYTES = 32 << 10;
    /** Above it, each stream of a connection pauses after every write. */
    private static final int SESSION_HIGH_WATER_BYTES = 256 << 10;
    /** Estimates of the memory that a queued write takes beside its data. */
    private static final int DATA_OVERHEAD_BYTES = 96;
    private static final int HEADERS_BYTES = 512;
    /** Smaller frames are copied, because a slice would keep the connection's whole read buffer in memory. */
    private static final int MIN_SLICE_BYTES = 4 << 10;

    /** Null until a client has written its head. */
    Http2Stream state;

    private final Http2Session session;
    private final SessionCodec codec;
    /** The newest part of the body. It waits for the next call, because it may have to carry END_STREAM. */
    private ByteBuf heldData;
    /** Small frames that arrive during a pause are joined here. */
    private ByteBuf smallFrames;
    private long unwrittenBytes;
    private int withheldWindowBytes;
    private boolean paused;
    private boolean awaitsDrain;
    private boolean inRead;
    private boolean outputEnded;
    private boolean closed;

    protected MessageStream(Http2Session session) {
        this.session = session;
        codec = session.codec;
    }

    /** Gets a head or trailers. {@link Http2Fields} checks their characters. */
    protected abstract void headersReceived(Http2Headers headers, boolean last);

    /** The data are released afterwards. They never exceed a {@code content-length}. */
    protected abstract void dataReceived(ByteBuf data, boolean last);

    /** Follows the frames of one read. It is the time to flush what they have caused. */
    protected abstract void readComplete();

    /** The peer has caught up after {@link #congested}. */
    protected abstract void drained();

    /** A write has reached the socket. */
    protected void written() {}

    /**
     * Is called once, also from within {@link #reset}.
     *
     * @param errorCode of the reset by either side, or {@link #NOT_RESET}
     */
    protected abstract void closed(long errorCode);

    public final boolean isClosed() {
        return closed;
    }

    /** Writes a head or trailers. A client's first call opens the stream, or closes it with REFUSED_STREAM if it cannot. */
    public final void writeHeaders(Http2Headers headers, boolean last) {
        if (closed || outputEnded || (state == null && !open())) {
            return;
        }
        writeHeldData(false);
        outputEnded = last;
        count(HEADERS_BYTES);
        codec.encoder().writeHeaders(codec.context(), state.id(), headers, 0, last, promiseFor(HEADERS_BYTES));
    }

    private boolean open() {
        Http2Connection.Endpoint<?> local = codec.connection().local();
        try {
            if (!codec.hasEnded() && !codec.connection().goAwayReceived()) {
                session.register(local.createStream(local.incrementAndGetNextStreamId(), false), this);
                return true;
            }
        } catch (Http2Exception noStreamLeft) {
            // The owner learns of it as a refusal.
        }
        close(Http2Error.REFUSED_STREAM.code());
        return false;
    }

    /** The caller keeps its reference to the data. */
    public final void writeData(ByteBuf data) {
        if (!closed && !outputEnded && data.isReadable()) {
            writeHeldData(false);
            heldData = data.retainedSlice();
            count(data.readableBytes() + DATA_OVERHEAD_BYTES);
        }
    }

    /** Ends the body, with the trailers if there are any. */
    public final void writeEnd(HttpHeaders trailers) {
        if (!trailers.isEmpty()) {
            writeHeaders(Http2Fields.add(trailers, Http2Fields.newFields()), true);
        } else if (!closed && !outputEnded) {
            outputEnded = true;
            if (heldData == null) {
                heldData = Unpooled.EMPTY_BUFFER;
                count(DATA_OVERHEAD_BYTES);
            }
            writeHeldData(true);
        }
    }

    private void writeHeldData(boolean last) {
        if (heldData != null) {
            ByteBuf data = heldData;
            heldData = null;
            codec.encoder().writeData(
                    codec.context(), state.id(), data, 0, last, promiseFor(data.readableBytes() + DATA_OVERHEAD_BYTES));
        }
    }

    private ChannelPromise promiseFor(int bytes) {
        return codec.context().newPromise().addListener(write -> {
            if (closed || !write.isSuccess()) {
                return;
            }
            count(-bytes);
            written();
            if (awaitsDrain && !closed && !isAbove(LOW_WATER_BYTES)) {
                awaitsDrain = false;
                drained();
            }
        });
    }

    private void count(long bytes) {
        unwrittenBytes += bytes;
        session.unwrittenBytes += bytes;
    }

    private boolean isAbove(int markBytes) {
        return unwrittenBytes > (session.unwrittenBytes > SESSION_HIGH_WATER_BYTES ? 0 : markBytes);
    }

    /** The bytes leave with the connection's next flush, which this schedules. */
    public void flush() {
        writeHeldData(false);
        session.flushSoon();
    }

    /** Whether the sender must pause until {@link #drained}. Flushes if much has been written. */
    public final boolean congested() {
        if (isAbove(HIGH_WATER_BYTES) && !awaitsDrain) {
            writeHeldData(false);
            session.flushNow();
            awaitsDrain = isAbove(HIGH_WATER_BYTES);
        }
        return awaitsDrain;
    }

    /** About what waits for the peer's window or for the socket. */
    public final long backlogBytes() {
        return unwrittenBytes;
    }

    /** Whether bytes wait only for their turn on the connection, and not for the window of this stream. */
    public final boolean awaitsTurn() {
        return unwrittenBytes > 0 && codec.encoder().flowController().windowSize(state) > 0;
    }

    /** Drops what still waits for flow control, and closes the stream. */
    public final void reset(Http2Error error) {
        boolean open = !closed && state != null && !codec.hasEnded();
        if (open) {
            codec.resetStream(codec.context(), state.id(), error.code(), codec.context().newPromise());
            session.flushSoon();
        }
        close(error.code());
        if (open) {
            // Netty would keep and even send the queued data until the reset has reached the socket.
            state.close();
        }
    }

    /** Stops refilling the window. What the peer may still send is delivered. */
    public final void pause() {
        paused = true;
    }

    public final boolean isPaused() {
        return paused;
    }

    /** Never delivers anything before it returns. */
    public final void resume() {
        paused = false;
        if (withheldWindowBytes > 0) {
            codec.context().executor().execute(this::catchUp);
        }
    }

    private void catchUp() {
        if (paused || closed) {
            return;
        }
        try {
            codec.decoder().flowController().consumeBytes(state, withheldWindowBytes);
            withheldWindowBytes = 0;
            session.flushSoon();
            deliverSmallFrames(false);
            endRead();
        } catch (Http2Exception | RuntimeException e) {
            codec.onError(codec.context(), false, e);
        }
    }

    /** Lets the peer send so many more bytes ahead from now on. */
    protected final void growWindow(int bytes) {
        try {
            codec.decoder().flowController().incrementWindowSize(state, bytes);
            session.flushSoon();
        } catch (Http2Exception e) {
            codec.onError(codec.context(), false, e);
        }
    }

    final void readHeaders(Http2Headers headers, boolean last) {
        beginRead();
        deliverSmallFrames(false);
        if (!closed) {
            headersReceived(headers, last);
        }
    }

    /** Returns by how many bytes the window is refilled now. */
    final int readData(ByteBuf data, boolean last) {
        int bytes = data.readableBytes();
        if (closed) {
            return bytes;
        }
        beginRead();
        if (smallFrames == null && bytes >= MIN_SLICE_BYTES) {
            // The codec goes on reading the buffer that it has passed.
            dataReceived(data.slice(), last);
        } else {
            smallFrames = (smallFrames == null ? codec.context().alloc().ioBuffer(bytes) : smallFrames).writeBytes(data);
            if (!paused || last || smallFrames.readableBytes() >= MIN_SLICE_BYTES) {
                deliverSmallFrames(last);
            }
        }
        withheldWindowBytes += paused ? bytes : 0;
        return paused ? 0 : bytes;
    }

    private void deliverSmallFrames(boolean last) {
        if (smallFrames != null) {
            ByteBuf data = smallFrames;
            smallFrames = null;
            try {
                dataReceived(data, last);
            } finally {
                data.release();
            }
        }
    }

    private void beginRead() {
        if (!inRead) {
            inRead = true;
            session.awaitReadComplete(this);
        }
    }

    final void endRead() {
        inRead = false;
        if (!closed) {
            readComplete();
        }
    }

    final void close(long errorCode) {
        if (!closed) {
            closed = true;
            ReferenceCountUtil.release(heldData);
            ReferenceCountUtil.release(smallFrames);
            heldData = null;
            smallFrames = null;
            count(-unwrittenBytes);
            closed(errorCode);
        }
    }
}
