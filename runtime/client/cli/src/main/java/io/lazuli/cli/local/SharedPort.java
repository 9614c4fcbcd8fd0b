package io.lazuli.cli.local;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The gateway port that all nodes of a cloud on one machine listen on. The kernel lets any process of the same user join in,
 * which would then get a share of the requests. So those who listen are asked who they are.
 */
final class SharedPort {

    private static final byte[] QUESTION =
            "GET /.lazuli/gateway HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    /** The body is the process id and the node's name. */
    private static final Pattern ANSWER = Pattern.compile("(?s)HTTP/1.1 200 .*\r\n\r\n([0-9]{1,18}) \\S+\\s*");
    private static final int MAX_ANSWER_BYTES = 4 << 10;
    private static final int TIMEOUT_MILLIS = 2_000;
    /** The kernel chooses a listener by a hash of the connection. So a stranger is missed once in 3,000 checks at most. */
    private static final int QUESTIONS_PER_LISTENER = 8;

    private SharedPort() {}

    /**
     * Who listens on the port beside these processes, for people. Silence and broken connections prove nothing while a node
     * runs: it may be busy, or ending.
     */
    static Optional<String> stranger(String host, int port, Set<Long> ownPids) {
        for (int asked = 0; asked < QUESTIONS_PER_LISTENER * (ownPids.size() + 1); asked++) {
            String answer;
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.getOutputStream().write(QUESTION);
                answer = new String(socket.getInputStream().readNBytes(MAX_ANSWER_BYTES), StandardCharsets.ISO_8859_1);
            } catch (IOException nobody) {
                return Optional.empty();
            }
            Matcher gateway = ANSWER.matcher(answer);
            if (gateway.matches() && !ownPids.contains(Long.valueOf(gateway.group(1)))) {
                return Optional.of("a node of another cloud (process " + gateway.group(1) + ")");
            }
            if (!gateway.matches() && !answer.isEmpty() && !answer.startsWith("HTTP/1.1 503")) {
                return Optional.of("another program");
            }
        }
        return Optional.empty();
    }
}
