package io.lazuli.kernel;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The first bytes in each direction of a connection to a node's Raft or chunk port, by which both ends know that they
 * belong to one cloud and can work together. Big-endian, texts are UTF-8 behind a length byte:
 *
 * <pre>
 * protocol(4) 2(1) length(2) lowest(2) highest(2) level(2) cloud sender added
 * </pre>
 *
 * What a port adds at the end may be missing or longer in another version. The first release sent a 1 behind the
 * protocol, and something else after it.
 *
 * @param understood what the sender can take part in
 * @param level the cloud's, as far as the sender knows
 * @param sender its address or id
 * @param added what follows the sender; may be empty
 * @param lengthBytes of the whole greeting as it was received
 */
public record Greeting(FormatRange understood, int level, String sender, ByteBuffer added, int lengthBytes) {

    /** Of a sender's name or a cloud's. */
    public static final int MAX_TEXT_BYTES = 255;
    private static final byte FIRST_RELEASE = 1;
    private static final byte FORM = 2;
    private static final byte TLS_HANDSHAKE = 0x16;
    private static final int PROTOCOL_BYTES = 4;
    private static final int HEAD_BYTES = PROTOCOL_BYTES + 1 + Short.BYTES;
    private static final int MAX_BODY_BYTES = 1 << 10;

    /** @param protocol four letters that no other port answers to */
    public static byte[] encode(String protocol, String cloudName, FormatLevel own, String sender) {
        return encode(protocol, cloudName, own, sender, new byte[0]);
    }

    /**
     * @param protocol four letters that no other port answers to
     * @param added the port's own part, at most 256 bytes
     */
    public static byte[] encode(String protocol, String cloudName, FormatLevel own, String sender, byte[] added) {
        byte[] cloud = utf8(cloudName);
        byte[] name = utf8(sender);
        int body = 3 * Short.BYTES + 1 + cloud.length + 1 + name.length + added.length;
        return ByteBuffer.allocate(HEAD_BYTES + body)
                .put(protocol.getBytes(StandardCharsets.US_ASCII)).put(FORM).putShort((short) body)
                .putShort((short) FormatLevel.UNDERSTOOD.lowest()).putShort((short) FormatLevel.UNDERSTOOD.highest())
                .putShort((short) own.current())
                .put((byte) cloud.length).put(cloud).put((byte) name.length).put(name).put(added)
                .array();
    }

    /**
     * Reads a greeting from the bytes received so far.
     *
     * @return empty as long as bytes are missing
     * @throws IllegalArgumentException at the first byte that no node of this cloud and of a version since this one
     *     sends; says why
     */
    public static Optional<Greeting> decode(String protocol, String cloudName, byte[] received) {
        byte[] expected = protocol.getBytes(StandardCharsets.US_ASCII);
        int compared = Math.min(received.length, PROTOCOL_BYTES);
        if (!Arrays.equals(received, 0, compared, expected, 0, compared)) {
            throw new IllegalArgumentException(received[0] == TLS_HANDSHAKE
                    ? "it speaks TLS, and lazuli.tls.nodes of this node is off" : "not a node's greeting");
        }
        if (received.length > PROTOCOL_BYTES && received[PROTOCOL_BYTES] != FORM) {
            throw new IllegalArgumentException(received[PROTOCOL_BYTES] == FIRST_RELEASE
                    ? "a node of Lazuli's first release, beside which no later version can work: stop it, and start it"
                            + " with the version of the others"
                    : "a greeting of unknown form " + received[PROTOCOL_BYTES]);
        }
        if (received.length < HEAD_BYTES) {
            return Optional.empty();
        }
        int length = Short.toUnsignedInt(ByteBuffer.wrap(received).getShort(HEAD_BYTES - Short.BYTES));
        if (length > MAX_BODY_BYTES) {
            throw new IllegalArgumentException("a greeting of " + length + " bytes");
        }
        if (received.length < HEAD_BYTES + length) {
            return Optional.empty();
        }
        try {
            ByteBuffer body = ByteBuffer.wrap(received, HEAD_BYTES, length);
            FormatRange understood = new FormatRange(unsigned16(body), unsigned16(body));
            int level = unsigned16(body);
            if (!text(body).equals(cloudName)) {
                throw new IllegalArgumentException("a node of another cloud");
            }
            return Optional.of(new Greeting(understood, level, text(body), body.slice().asReadOnlyBuffer(), HEAD_BYTES + length));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a greeting that ends too early", e);
        }
    }

    /** Why the two ends cannot work together: one of them does not understand what the other's cloud writes. */
    public Optional<String> refusal(FormatLevel own) {
        return understood.refusal("node " + sender, own.current())
                .or(() -> FormatLevel.UNDERSTOOD.refusal("this node", level));
    }

    private static byte[] utf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException("too long for a greeting: " + text);
        }
        return bytes;
    }

    private static int unsigned16(ByteBuffer source) {
        return Short.toUnsignedInt(source.getShort());
    }

    private static String text(ByteBuffer source) {
        byte[] bytes = new byte[Byte.toUnsignedInt(source.get())];
        source.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
