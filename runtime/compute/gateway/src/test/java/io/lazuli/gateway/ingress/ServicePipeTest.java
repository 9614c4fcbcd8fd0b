package io.lazuli.gateway.ingress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.gateway.NativeLoops;
import io.lazuli.net.listen.ChannelListener;
import io.vertx.core.internal.VertxInternal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Timeout(60)
class ServicePipeTest {

    @Test
    void aVisitorWhoNeverClosesGetsTheLastBytesAndLosesThePipe() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        VertxInternal vertx = NativeLoops.create(1);
        CountDownLatch closed = new CountDownLatch(1);
        try (ServerSocket service = new ServerSocket(0, 1, loopback)) {
            ChannelListener listener = new ChannelListener(vertx, "the test", loopback.getHostAddress(), 0, false, channel -> {
                channel.closeFuture().addListener(ended -> closed.countDown());
                ServicePipe.open(channel, (InetSocketAddress) channel.remoteAddress(), service.getLocalPort(),
                        vertx.transport().channelFactory(false));
            });
            listener.bind().toCompletableFuture().join();
            try (Socket visitor = new Socket(loopback, listener.boundPort())) {
                try (Socket served = service.accept()) {
                    served.getOutputStream().write("bye".getBytes(StandardCharsets.US_ASCII));
                }

                closed.await();

                assertEquals("bye", new String(visitor.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
            }
        } finally {
            NativeLoops.close(vertx);
        }
    }
}
