package io.lazuli.net.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkChannelTest {

    private static final int WINDOW_BYTES = ReceiveWindow.INITIAL_BYTES;

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);
    private final EmbeddedChannel socket = new EmbeddedChannel();
    private final LinkWriter writer = new LinkWriter(socket);
    private final List<LinkChannel> connections = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();

    @BeforeEach
    void countBuffers() {
        socket.config().setAllocator(allocator);
    }

    @AfterEach
    void noBufferLeaks() {
        socket.finishAndReleaseAll();
        connections.forEach(LinkChannel::close);
        socket.runPendingTasks();
        assertEquals(0, allocator.metric().usedDirectMemory() + allocator.metric().usedHeapMemory());
    }

    @Test
    void theFramesOfOneTurnShareABuffer() {
        open().writeAndFlush(bytes(100));
        open().writeAndFlush(bytes(200)).channel().close();
        socket.runPendingTasks();
        assertEquals(1, socket.outboundMessages().size());
        assertEquals(List.of("DATA 1 100", "DATA 2 200", "END 2 0"), sent());
    }

    @Test
    void aSenderStopsAtItsCreditAndLostDataMakeAReset() {
        LinkChannel connection = open();
        // Within an event the socket does not run its tasks at each write.
        socket.pipeline().addLast(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext context) {
                connection.writeAndFlush(bytes(2 * WINDOW_BYTES));
            }
        }).channel().read();
        open().writeAndFlush(bytes(1));
        connection.creditReceived(7);
        connection.close();
        assertEquals(List.of("DATA 1 " + WINDOW_BYTES, "DATA 2 1", "DATA 1 7", "RESET 1 0"), sent());
    }

    @Test
    void connectionsWaitInLineForAFullSocket() {
        socket.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        open().writeAndFlush(bytes(1));
        assertEquals(List.of(), sent());
        socket.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
        writer.scheduleFlush();
        open().writeAndFlush(bytes(1));
        assertEquals(List.of("DATA 1 1", "DATA 2 1"), sent());
    }

    @Test
    void creditReturnsAtHalfOfTheWindow() {
        LinkChannel connection = open();
        receive(connection, WINDOW_BYTES / 2 - 1);
        assertEquals(List.of(), sent());
        receive(connection, 1);
        assertEquals(List.of("CREDIT 1 4"), sent());
    }

    @Test
    void aPausedConnectionTakesNoMoreThanItsWindow() {
        LinkChannel connection = open();
        connection.config().setAutoRead(false);
        receive(connection, WINDOW_BYTES);
        assertEquals(List.of(), sent());
        assertThrows(CorruptedFrameException.class, () -> receive(connection, 1));
    }

    @Test
    void wideWindowsAreLimited() {
        List<ReceiveWindow> windows = Stream.generate(() -> new ReceiveWindow(false)).limit(1_000).toList();
        long wide = windows.stream().filter(window -> window.consume(WINDOW_BYTES) == ReceiveWindow.WIDE_BYTES).count();
        windows.forEach(ReceiveWindow::release);
        assertEquals(256, wide);
    }

    @Test
    void tcpPortsLeaveHalfOfTheWideWindowsToRequests() {
        for (int round = 0; round < 2; round++) {
            List<ReceiveWindow> windows = IntStream.range(0, 1_000).mapToObj(i -> new ReceiveWindow(i < 500)).toList();
            List<Boolean> wide = windows.stream().map(one -> one.consume(WINDOW_BYTES) == ReceiveWindow.WIDE_BYTES).toList();
            windows.forEach(ReceiveWindow::release);
            assertEquals(128, Collections.frequency(wide.subList(0, 500), true));
            assertEquals(128, Collections.frequency(wide.subList(500, 1_000), true));
        }
    }

    @Test
    void onlyAnIdleSenderGivesItsWideWindowBack() {
        socket.freezeTime();
        LinkChannel connection = open();
        connection.creditReceived(ReceiveWindow.EXTRA_BYTES);
        connection.writeAndFlush(bytes(1));
        connection.creditReceived(1);
        socket.advanceTimeBy(1, TimeUnit.SECONDS);
        assertEquals(List.of("DATA 1 1"), sent());
        socket.advanceTimeBy(1, TimeUnit.SECONDS);
        socket.runScheduledPendingTasks();
        assertEquals(List.of("NARROW 1 0"), sent());
    }

    @Test
    void aWindowThatIsGivenBackServesAnotherOnceItIsEmpty() {
        List<ReceiveWindow> windows = Stream.generate(() -> new ReceiveWindow(false)).limit(1_000).toList();
        windows.forEach(window -> window.consume(WINDOW_BYTES));
        ReceiveWindow idle = windows.getFirst();
        ByteBuf queued = bytes(5);
        try {
            idle.add(queued);
            assertEquals(ReceiveWindow.EXTRA_BYTES, idle.narrow());
            assertEquals(WINDOW_BYTES, windows.getLast().consume(WINDOW_BYTES));
            idle.remove().release();
            idle.consume(5);
            assertEquals(5, idle.narrow());
            assertEquals(ReceiveWindow.WIDE_BYTES, windows.getLast().consume(WINDOW_BYTES));
            assertThrows(CorruptedFrameException.class, idle::narrow);
        } finally {
            queued.release();
            windows.forEach(ReceiveWindow::release);
        }
    }

    @Test
    void theLastFrameWaitsBehindQueuedDataAndOutlivesTheLink() {
        for (LinkFrame last : List.of(LinkFrame.END, LinkFrame.RESET)) {
            LinkChannel connection = open();
            connection.config().setAutoRead(false);
            receive(connection, 5);
            connection.endReceived(last);
            connection.linkLost();
            assertTrue(connection.isOpen());
            connection.config().setAutoRead(true);
            assertEquals(List.of(), sent());
        }
        assertEquals(List.of("5", "closed", "5", "cut", "closed"), heard);
    }

    @Test
    void aPausedTcpConnectionGetsItsDataAndThenEachKindOfEnd() {
        List<Consumer<LinkChannel>> ends =
                List.of(LinkChannel::shutdownReceived, paused -> paused.endReceived(LinkFrame.RESET), LinkChannel::linkLost);
        for (Consumer<LinkChannel> end : ends) {
            LinkChannel connection = open();
            connection.config().setAutoRead(false).setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            receive(connection, 5);
            heard.add("paused");
            end.accept(connection);
        }
        assertEquals(List.of("paused", "5", "shutdown", "paused", "5", "cut", "closed", "paused", "5", "cut", "closed"), heard);
    }

    @Test
    void aConnectionForHttpCannotBeHalfClosed() {
        assertThrows(CorruptedFrameException.class, open()::shutdownReceived);
    }

    @Test
    void theWishForAQuickAcknowledgementIsPassedOn() {
        open().config().setOption(RelayedConnection.EPOLL_QUICKACK, true);
        assertEquals(List.of("QUICKACK 1 0"), sent());
    }

    private LinkChannel open() {
        LinkChannel connection =
                new LinkChannel(socket, writer, connections.size() + 1, LinkFrame.END, new ReceiveWindow(false));
        connections.add(connection);
        socket.eventLoop().register(connection);
        connection.closeFuture().addListener(closed -> heard.add("closed"));
        connection.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                heard.add(String.valueOf(bytes.readableBytes()));
            }

            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (event instanceof ChannelInputShutdownEvent) {
                    heard.add("shutdown");
                }
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                heard.add("cut");
            }
        });
        return connection;
    }

    private ByteBuf bytes(int count) {
        return allocator.buffer(count).writeZero(count);
    }

    private void receive(LinkChannel connection, int count) {
        ByteBuf read = bytes(WINDOW_BYTES);
        try {
            connection.dataReceived(read.readSlice(count));
        } finally {
            read.release();
        }
    }

    private List<String> sent() {
        socket.runPendingTasks();
        List<String> frames = new ArrayList<>();
        LinkDecoder decoder = new LinkDecoder((frame, id, bytes) -> frames.add(frame + " " + id + " " + bytes.readableBytes()));
        for (ByteBuf written = socket.readOutbound(); written != null; written = socket.readOutbound()) {
            while (written.isReadable()) {
                decoder.decodeNext(written);
            }
            written.release();
        }
        return frames;
    }
}
