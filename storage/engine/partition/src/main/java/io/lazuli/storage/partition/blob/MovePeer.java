package io.lazuli.storage.partition.blob;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;

/** The blob at the other end of a move. It is in the same container. */
public record MovePeer(String name, String etag, long fileId) implements WireMessage {

    public static MovePeer of(BlobState blob) {
        return new MovePeer(blob.name(), blob.etag(), blob.fileId());
    }

    /** The form in rows of states and of changes. The peer may be null. */
    static void write(RowWriter out, MovePeer peer) {
        out.flag(peer != null);
        if (peer != null) {
            out.text(peer.name).text(peer.etag).longs(peer.fileId);
        }
    }

    static MovePeer read(RowScanner in) {
        return in.flag() ? new MovePeer(in.text(), in.text(), in.longs()) : null;
    }
}
