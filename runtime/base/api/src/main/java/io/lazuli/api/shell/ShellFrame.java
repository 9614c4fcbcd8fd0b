package io.lazuli.api.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * One message of a shell: a byte for its type, and then its components. Numbers are big-endian, and texts are UTF-8.
 *
 * <p>Each side has at most {@link #WINDOW_FRAMES} frames of input or output without an {@link Ack}. So the other side can always
 * read on, and a stream that nobody takes holds up neither the other direction nor the end.
 */
public sealed interface ShellFrame {

    int MAX_DATA_BYTES = 32 << 10;
    int WINDOW_FRAMES = 16;

    /** From the client, after {@link Started}. No bytes end the input. */
    record Input(byte[] bytes) implements ShellFrame {}

    /** @param error whether it is of standard error, which a terminal does not keep apart */
    record Output(boolean error, byte[] bytes) implements ShellFrame {}

    /** One frame of input or output has been passed on. */
    record Ack() implements ShellFrame {}

    /** From the client. Each number has two bytes. */
    record Resize(int columns, int rows) implements ShellFrame {}

    record Heartbeat() implements ShellFrame {}

    /** Why the command has not started yet, for people. */
    record Waiting(String reason) implements ShellFrame {}

    record Started() implements ShellFrame {}

    /**
     * Follows the last output. The client then closes.
     *
     * @param code four bytes
     * @param problem for people; empty if the command has ended by itself
     */
    record Exit(int code, String problem) implements ShellFrame {

        /** The code of a command that has none of its own, as with ssh. */
        public static final int FAILED = 255;

        public static Exit failed(String problem) {
            return new Exit(FAILED, problem);
        }
    }

    default byte[] encode() {
        return switch (this) {
            case Input(byte[] bytes) -> frame(0, bytes);
            case Output(boolean error, byte[] bytes) -> frame(error ? 2 : 1, bytes);
            case Ack() -> frame(3);
            case Resize(int columns, int rows) ->
                    frame(4, ByteBuffer.allocate(2 * Character.BYTES).putChar((char) columns).putChar((char) rows).array());
            case Heartbeat() -> frame(5);
            case Waiting(String reason) -> frame(6, reason.getBytes(UTF_8));
            case Started() -> frame(7);
            case Exit(int code, String problem) -> {
                byte[] text = problem.getBytes(UTF_8);
                yield frame(8, ByteBuffer.allocate(Integer.BYTES + text.length).putInt(code).put(text).array());
            }
        };
    }

    /** Empty if the message is no frame. */
    static Optional<ShellFrame> decode(byte[] message) {
        if (message.length == 0 || message.length > 1 + MAX_DATA_BYTES) {
            return Optional.empty();
        }
        byte[] bytes = Arrays.copyOfRange(message, 1, message.length);
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        return Optional.ofNullable(switch (message[0]) {
            case 0 -> new Input(bytes);
            case 1, 2 -> new Output(message[0] == 2, bytes);
            case 3 -> new Ack();
            case 4 -> bytes.length < 2 * Character.BYTES ? null : new Resize(rest.getChar(), rest.getChar());
            case 5 -> new Heartbeat();
            case 6 -> new Waiting(new String(bytes, UTF_8));
            case 7 -> new Started();
            case 8 -> bytes.length < Integer.BYTES ? null : new Exit(rest.getInt(), UTF_8.decode(rest).toString());
            default -> null;
        });
    }

    private static byte[] frame(int type, byte... components) {
        return ByteBuffer.allocate(1 + components.length).put((byte) type).put(components).array();
    }
}
