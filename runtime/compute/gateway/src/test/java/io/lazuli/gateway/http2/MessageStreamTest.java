package io.lazuli.gateway.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Two sessions that are joined in memory. */
class MessageStreamTest {

    private final Random random = new Random(TestSeed.get());
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);
    private final List<CountingStream> streams = new ArrayList<>();

    @Test
    void bytesArriveInOrderAndNoBufferIsLeftWhateverHappensToTheStreams() {
        for (int round = 0; round < 20; round++) {
            streams.clear();
            Peer client = new Peer(false);
            Peer server = new Peer(true);
            for (int step = 0; step < 200; step++) {
                if (step % 40 == 0) {
                    new CountingStream(client).writeHeaders(Http2Fields.newFields().method("POST"), false);
                }
                CountingStream stream = streams.get(random.nextInt(streams.size()));
                switch (random.nextInt(20)) {
                    case 0 -> stream.reset(Http2Error.CANCEL);
                    case 1 -> stream.writeEnd(EmptyHttpHeaders.INSTANCE);
                    case 2, 3 -> stream.pause();
                    case 4, 5 -> stream.resume();
                    case 6, 7, 8 -> client.sendTo(server);
                    case 9, 10, 11 -> server.sendTo(client);
                    default -> stream.write(random.nextInt(random.nextBoolean() ? 100 : 50_000));
                }
            }
            assertFalse(client.ended || server.ended);
            client.socket.pipeline().remove(client.handler());
            client.socket.finishAndReleaseAll();
            server.socket.finishAndReleaseAll();
            assertTrue(streams.stream().allMatch(stream -> stream.closes == 1 && stream.inOrder));
            assertEquals(0, client.unwrittenBytes + server.unwrittenBytes);
            assertEquals(0, allocator.metric().usedHeapMemory() + allocator.metric().usedDirectMemory());
        }
    }

    @Test
    void aResetFreesQueuedDataBeforeItReachesTheSocket() {
        Peer client = new Peer(false);
        CountingStream stream = new CountingStream(client);
        stream.writeHeaders(Http2Fields.newFields().method("POST"), false);
        ByteBuf data = allocator.buffer().writeZero(100);
        stream.writeData(data);
        stream.flush();
        stream.reset(Http2Error.CANCEL);
        assertTrue(data.release());
        client.socket.finishAndReleaseAll();
    }

    private final class Peer extends Http2Session {

        private final EmbeddedChannel socket = new EmbeddedChannel();
        private boolean ended;

        Peer(boolean server) {
            super(server, new Http2Settings());
            socket.config().setAllocator(allocator);
            // An embedded channel would run pending tasks after each write, even in the middle of a frame.
            socket.pipeline().addLast(new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
                    socket.unsafe().outboundBuffer().addMessage(bytes, ((ByteBuf) bytes).readableBytes(), promise);
                }
            }, handler());
        }

        void sendTo(Peer other) {
            socket.flushOutbound();
            while (!socket.outboundMessages().isEmpty()) {
                ByteBuf sent = socket.readOutbound();
                other.socket.writeInbound(allocator.buffer().writeBytes(sent));
                sent.release();
            }
        }

        @Override
        protected MessageStream accept() {
            return new CountingStream(this);
        }

        @Override
        protected void ended() {
            ended = true;
        }
    }

    private final class CountingStream extends MessageStream {

        private byte nextSent;
        private byte nextReceived;
        private boolean inOrder = true;
        private int closes;

        CountingStream(Peer peer) {
            super(peer);
            streams.add(this);
        }

        void write(int count) {
            byte[] bytes = new byte[count];
            for (int i = 0; i < count; i++) {
                bytes[i] = nextSent++;
            }
            ByteBuf data = allocator.buffer().writeBytes(bytes);
            writeData(data);
            data.release();
            congested();
        }

        @Override
        protected void headersReceived(Http2Headers headers, boolean last) {
            if (headers.method() != null) {
                writeHeaders(Http2Fields.newFields().status("200"), false);
            }
        }

        @Override
        protected void dataReceived(ByteBuf data, boolean last) {
            for (byte each : ByteBufUtil.getBytes(data)) {
                inOrder &= each == nextReceived++;
            }
        }

        @Override
        protected void readComplete() {
            flush();
        }

        @Override
        protected void drained() {
            write(1);
        }

        @Override
        protected void closed(long errorCode) {
            closes++;
        }
    }
}
