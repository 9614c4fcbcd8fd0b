package io.lazuli.storage.partition.blob;

import io.lazuli.kernel.wire.WireMessage;

/**
 * What a front end vouches for with a change. No part of it may come from the client's word.
 *
 * @param author the authenticated principal, such as {@code user/alice}; empty for keys and signatures
 * @param moveSource the blob that this change copies for a move; otherwise null
 * @param moveTarget the finished copy of the blob that this change deletes for a move; otherwise null
 */
public record Attribution(String author, MovePeer moveSource, MovePeer moveTarget) implements WireMessage {

    public static Attribution of(String author) {
        return new Attribution(author, null, null);
    }

    /** For the first step of a move. */
    public Attribution copying(BlobState source) {
        return new Attribution(author, MovePeer.of(source), null);
    }

    /** For the second step of a move. The deletion must name the ETag that was copied. */
    public Attribution deletingFor(BlobState copy) {
        return new Attribution(author, null, MovePeer.of(copy));
    }

    boolean isOfMove() {
        return moveSource != null || moveTarget != null;
    }
}
