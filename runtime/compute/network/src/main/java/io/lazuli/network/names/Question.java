package io.lazuli.network.names;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;

/** A query of the DNS (RFC 1035), as far as it takes to answer it or to pass it on. */
final class Question {

    static final int SERVER_FAILURE = 2;
    static final int NO_SUCH_NAME = 3;

    private static final int HEADER_BYTES = 12;
    private static final int MAX_LABEL_BYTES = 63;
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_ANSWER_BYTES = 512;
    /** So many fit into such an answer, with the longest name. */
    private static final int MAX_ADDRESSES = 8;
    private static final int ANSWER_OR_OTHER_OPERATION = 0xF800;
    private static final int RECURSION_DESIRED = 0x0100;
    private static final int ANSWER_WITH_RECURSION = 0x8080;
    private static final short POINTER_TO_NAME = (short) (0xC000 | HEADER_BYTES);
    private static final short TYPE_A = 1;
    private static final short TYPE_AAAA = 28;
    private static final short TYPE_IXFR = 251;
    private static final short TYPE_AXFR = 252;
    private static final short CLASS_INTERNET = 1;
    private static final int TTL_SECONDS = 30;

    /** The header and the question, as they came. */
    private final ByteBuffer head;
    private final String name;

    private Question(ByteBuffer head, String name) {
        this.head = head;
        this.name = name;
    }

    /** It is empty unless the message is a standard query with one question. */
    static Optional<Question> parse(byte[] message) {
        ByteBuffer bytes = ByteBuffer.wrap(message);
        if (message.length < HEADER_BYTES || (bytes.getShort(2) & ANSWER_OR_OTHER_OPERATION) != 0 || bytes.getShort(4) != 1) {
            return Optional.empty();
        }
        StringJoiner name = new StringJoiner(".");
        int limit = Math.min(message.length - 2 * Short.BYTES, HEADER_BYTES + MAX_NAME_BYTES);
        for (int at = HEADER_BYTES; at < limit; at += 1 + message[at]) {
            int length = Byte.toUnsignedInt(message[at]);
            if (length == 0) {
                return Optional.of(new Question(bytes.limit(at + 1 + 2 * Short.BYTES), name.toString().toLowerCase(Locale.ROOT)));
            }
            if (length > MAX_LABEL_BYTES || at + length >= limit) {
                break;
            }
            name.add(new String(message, at + 1, length, StandardCharsets.US_ASCII).replace(".", "\\."));
        }
        return Optional.empty();
    }

    /** In lower case, without the last dot. */
    String name() {
        return name;
    }

    /** The name exists. The answer has those of its addresses that are of the type asked for, which may be none. */
    byte[] answer(Collection<InetAddress> addresses) {
        return reply(0, addresses.stream().filter(one -> type() == (one instanceof Inet4Address ? TYPE_A : TYPE_AAAA))
                .limit(MAX_ADDRESSES).toList());
    }

    /** It has no SOA record, so resolvers do not cache it. */
    byte[] error(int code) {
        return reply(code, List.of());
    }

    /** A name server may trust the node's address with more, such as the transfer of a whole zone. */
    boolean isLookup() {
        return type() != TYPE_IXFR && type() != TYPE_AXFR && head.getShort(head.limit() - Short.BYTES) == CLASS_INTERNET;
    }

    private short type() {
        return head.getShort(head.limit() - 2 * Short.BYTES);
    }

    private byte[] reply(int code, List<InetAddress> addresses) {
        ByteBuffer reply = ByteBuffer.allocate(MAX_ANSWER_BYTES).putShort(head.getShort(0))
                .putShort((short) (ANSWER_WITH_RECURSION | (head.getShort(2) & RECURSION_DESIRED) | code))
                .putShort((short) 1).putShort((short) addresses.size()).putInt(0).put(head.duplicate().position(HEADER_BYTES));
        for (InetAddress address : addresses) {
            reply.putShort(POINTER_TO_NAME).putShort(type()).putShort(CLASS_INTERNET).putInt(TTL_SECONDS)
                    .putShort((short) address.getAddress().length).put(address.getAddress());
        }
        return Arrays.copyOf(reply.array(), reply.position());
    }
}
