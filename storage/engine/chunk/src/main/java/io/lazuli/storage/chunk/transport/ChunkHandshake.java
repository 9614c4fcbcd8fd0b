package io.lazuli.storage.chunk.transport;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.Greeting;
import io.lazuli.kernel.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;

/** The first bytes in each direction of a connection to the chunk port, the caller's first: a {@link Greeting} whose sender is a node's id. */
final class ChunkHandshake {

    private static final String PROTOCOL = "LZCH";

    private ChunkHandshake() {}

    static byte[] encode(String cloudName, FormatLevel level, NodeId self) {
        return Greeting.encode(PROTOCOL, cloudName, level, self.value());
    }

    /** Takes no byte more than the handshake has, and stops at the first that is wrong. */
    static Greeting read(FrameInput input, String cloudName) throws IOException {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try {
            Optional<Greeting> greeting = Optional.empty();
            while (greeting.isEmpty()) {
                received.write(input.readByte());
                greeting = Greeting.decode(PROTOCOL, cloudName, received.toByteArray());
            }
            return greeting.get();
        } catch (IllegalArgumentException e) {
            throw new ProtocolViolation(e.getMessage());
        }
    }

    /** Refuses a node of a version that cannot work beside this one. */
    static void requireTogether(Greeting other, FormatLevel level) throws ProtocolViolation {
        Optional<String> refusal = other.refusal(level);
        if (refusal.isPresent()) {
            throw new ProtocolViolation(refusal.get());
        }
    }
}
