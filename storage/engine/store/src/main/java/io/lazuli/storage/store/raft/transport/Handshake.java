package io.lazuli.storage.store.raft.transport;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.Greeting;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The first bytes in each direction of a connection to the Raft port: a {@link Greeting} whose sender is the node's own address there. This port adds
 * the start of the sender's store and whether the receiver's is outdated: {@code store(8) number(8) life(8) outdated(1)}, then the
 * sender's former lives of 8 bytes each. Older nodes send nothing of it.
 */
final class Handshake {

    private static final String PROTOCOL = "LZRF";
    private static final int START_BYTES = 3 * Long.BYTES;

    private Handshake() {}

    /** @param outdated whether the receiver's start is older than one that the sender knows */
    static Buffer encode(String cloudName, FormatLevel level, String selfAddress, StoreStart start, boolean outdated) {
        ByteBuffer added = ByteBuffer.allocate(START_BYTES + 1 + start.formerLives().size() * Long.BYTES)
                .putLong(start.store()).putLong(start.number()).putLong(start.life()).put((byte) (outdated ? 1 : 0));
        start.formerLives().forEach(added::putLong);
        return Buffer.buffer(Greeting.encode(PROTOCOL, cloudName, level, selfAddress, added.array()));
    }

    static Buffer encode(String cloudName, String selfAddress) {
        return encode(cloudName, new FormatLevel(), selfAddress, StoreStart.UNTOLD, false);
    }

    /**
     * Reads a peer's handshake from the bytes received so far.
     *
     * @return empty as long as bytes are missing
     */
    static Optional<Greeting> decode(Buffer bytes, String cloudName) throws ProtocolViolation {
        try {
            return Greeting.decode(PROTOCOL, cloudName, bytes.getBytes());
        } catch (IllegalArgumentException e) {
            throw new ProtocolViolation(e.getMessage());
        }
    }

    static StoreStart start(Greeting peer) {
        ByteBuffer added = peer.added().duplicate();
        if (added.remaining() < START_BYTES) {
            return StoreStart.UNTOLD;
        }
        long store = added.getLong();
        long number = added.getLong();
        long life = added.getLong();
        List<Long> formerLives = new ArrayList<>();
        if (added.hasRemaining()) {
            added.get();
        }
        while (added.remaining() >= Long.BYTES && formerLives.size() < StoreStart.MAX_FORMER_LIVES) {
            formerLives.add(added.getLong());
        }
        return new StoreStart(store, number, life, List.copyOf(formerLives));
    }

    /** Whether the peer knows a newer start of this node's store. */
    static boolean saysOutdated(Greeting peer) {
        ByteBuffer added = peer.added();
        return added.remaining() > START_BYTES && added.get(added.position() + START_BYTES) != 0;
    }

    /** Refuses a peer of a version that cannot work beside this one. */
    static void requireTogether(Greeting peer, FormatLevel level) throws ProtocolViolation {
        Optional<String> refusal = peer.refusal(level);
        if (refusal.isPresent()) {
            throw new ProtocolViolation(refusal.get());
        }
    }
}
