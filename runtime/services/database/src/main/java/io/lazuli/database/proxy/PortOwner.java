package io.lazuli.database.proxy;

import io.lazuli.kernel.HostPort;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.slf4j.LoggerFactory;

/** Who listens on a port that the nodes of a machine want to share. The system would let two clouds share it too. */
enum PortOwner {
    NOBODY,
    OWN_CLOUD,
    STRANGER,
    /** It has said nothing. It may be a node that is paused or stops. */
    UNKNOWN;

    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int MAX_ANSWER_BYTES = 1_024;

    /** Blocks. */
    static PortOwner of(HostPort address, String ownIdentity) {
        try (Socket socket = new Socket()) {
            InetAddress bound = InetAddress.getByName(address.host());
            InetAddress host = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
            socket.connect(new InetSocketAddress(host, address.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(ByteBufUtil.getBytes(new Packet(Packet.IDENTITY_REQUEST, "").encode()));
            String answer = new String(socket.getInputStream().readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
            return answer.isEmpty() ? UNKNOWN : answer.equals(ownIdentity) ? OWN_CLOUD : STRANGER;
        } catch (ConnectException nobody) {
            return NOBODY;
        } catch (IOException e) {
            LoggerFactory.getLogger(PortOwner.class).debug("{} has not said whose it is: {}", address, e.toString());
            return UNKNOWN;
        }
    }
}
