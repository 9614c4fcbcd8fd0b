package io.lazuli.service;

import io.lazuli.kernel.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/** Who listens on a port that the nodes of a machine want to share. The system would let two clouds share it too. */
public enum PortOwner {
    NOBODY,
    OWN_CLOUD,
    STRANGER,
    /** It has said nothing. It may be a node that is paused or stops. */
    UNKNOWN;

    private static final int MAX_ANSWER_BYTES = 1_024;

    /** What a server answers to a probe. Local clouds may have the same name, but no two share a gateway. */
    public static String identity(ServiceContext node, String subject) {
        return subject + " of " + node.place().cloudName() + " beside port "
                + node.config().getInt("lazuli.ports.shared-gateway");
    }

    /** Sends the request in the port's own protocol, and reads the answer to its end. It blocks. */
    public static PortOwner probe(HostPort address, byte[] request, int timeoutMillis, Predicate<String> isOwnAnswer) {
        try (Socket socket = new Socket()) {
            InetAddress bound = InetAddress.getByName(address.host());
            InetAddress host = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
            socket.connect(new InetSocketAddress(host, address.port()), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(request);
            String answer = new String(socket.getInputStream().readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
            return answer.isEmpty() ? UNKNOWN : isOwnAnswer.test(answer) ? OWN_CLOUD : STRANGER;
        } catch (ConnectException nobody) {
            return NOBODY;
        } catch (IOException e) {
            LoggerFactory.getLogger(PortOwner.class).debug("{} has not said whose it is: {}", address, e.toString());
            return UNKNOWN;
        }
    }
}
