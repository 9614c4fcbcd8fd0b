package io.lazuli.storage.partition.blob;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;

/**
 * Which file a state of a blob belongs to, who has written it, and how the file has come and gone.
 *
 * @param fileId the ticks at which the blob was created, or replaced by a move. Overwrites keep it, and it grows for one name
 * @param author of the content; empty if the cloud knows nobody
 * @param moveSource null unless the file began as the copy of a move. Only the source's {@code deletion} proves that move
 * @param deletion null unless this is the version that the file's end has left
 */
public record Provenance(long fileId, String author, MovePeer moveSource, Deletion deletion) implements WireMessage {

    /** @param moveTarget null unless a move has deleted the file */
    public record Deletion(long dateMillis, String author, MovePeer moveTarget) implements WireMessage {}

    /** Of any state. One that has stored none is a file of its own since its creation. */
    public static Provenance of(BlobState state) {
        return state.provenance() != null ? state.provenance() : new Provenance(state.createdTicks(), "", null, null);
    }

    Provenance writtenBy(String writer) {
        return new Provenance(fileId, writer, moveSource, null);
    }

    Provenance endedBy(Deletion end) {
        return new Provenance(fileId, author, moveSource, end);
    }

    void writeTo(RowWriter out) {
        MovePeer.write(out.longs(fileId).text(author), moveSource);
        out.flag(deletion != null);
        if (deletion != null) {
            MovePeer.write(out.longs(deletion.dateMillis()).text(deletion.author()), deletion.moveTarget());
        }
    }

    static Provenance readFrom(RowScanner in) {
        return new Provenance(in.longs(), in.text(), MovePeer.read(in),
                in.flag() ? new Deletion(in.longs(), in.text(), MovePeer.read(in)) : null);
    }
}
