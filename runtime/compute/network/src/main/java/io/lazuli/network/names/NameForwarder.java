package io.lazuli.network.names;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes queries on to the machine's name servers as they are, from the machine's network. Any thread. */
final class NameForwarder {

    private static final Logger LOG = LoggerFactory.getLogger(NameForwarder.class);
    /** For all servers together. A client waits 5 s, and then asks again. */
    private static final int TIMEOUT_MILLIS = 4_800;
    private static final int MAX_DATAGRAM_BYTES = 4_096;
    private static final int CODE_BYTE = 3;
    private static final int CODE_MASK = 0xF;

    private NameForwarder() {}

    /** It blocks. The result is the first answer that is no failure, or else the last. */
    static Optional<byte[]> ask(List<InetSocketAddress> servers, byte[] query, boolean byTcp) {
        Optional<byte[]> last = Optional.empty();
        for (InetSocketAddress server : servers) {
            try {
                int timeoutMillis = TIMEOUT_MILLIS / servers.size();
                byte[] answer = byTcp ? askByTcp(server, query, timeoutMillis) : askByUdp(server, query, timeoutMillis);
                last = Optional.of(answer);
                if (answer.length > CODE_BYTE && List.of(0, Question.NO_SUCH_NAME).contains(answer[CODE_BYTE] & CODE_MASK)) {
                    break;
                }
            } catch (IOException e) {
                LOG.debug("The name server {} does not answer: {}", server, e.toString());
            }
        }
        return last;
    }

    private static byte[] askByUdp(InetSocketAddress server, byte[] query, int timeoutMillis) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout(timeoutMillis);
            socket.connect(server);
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket answer = new DatagramPacket(new byte[MAX_DATAGRAM_BYTES], MAX_DATAGRAM_BYTES);
            socket.receive(answer);
            return Arrays.copyOf(answer.getData(), answer.getLength());
        }
    }

    private static byte[] askByTcp(InetSocketAddress server, byte[] query, int timeoutMillis) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setSoTimeout(timeoutMillis);
            socket.connect(server, timeoutMillis);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Short.BYTES + query.length).putShort((short) query.length).put(query).array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readUnsignedShort()];
            in.readFully(answer);
            return answer;
        }
    }
}
