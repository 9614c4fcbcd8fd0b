package io.lazuli.storage.partition.blob;

import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;

/**
 * How {@link BlobReply.Done} is kept for calls that are repeated. Durable format: golden-file tests hold it.
 *
 * <pre>
 * version(1)=1 snapshotTicks(8) versionTicks(8) appendOffset(8) leaseSeconds(4) accepted(1) hasState(1) [name state]
 * </pre>
 */
final class BlobReplyFormat {

    private static final byte VERSION = 1;

    private BlobReplyFormat() {}

    static byte[] encode(BlobReply.Done done) {
        RowWriter out = new RowWriter(VERSION).longs(done.snapshotTicks()).longs(done.versionTicks()).longs(done.appendOffset())
                .number(done.leaseSeconds()).flag(done.accepted()).flag(done.state() != null);
        if (done.state() != null) {
            out.text(done.state().name()).binary(BlobStateFormat.encode(done.state()));
        }
        return out.bytes();
    }

    static BlobReply.Done decode(byte[] value) {
        RowScanner in = new RowScanner(value, VERSION);
        long snapshotTicks = in.longs();
        long versionTicks = in.longs();
        long appendOffset = in.longs();
        int leaseSeconds = in.number();
        boolean accepted = in.flag();
        BlobState state = in.flag() ? BlobStateFormat.decode(in.text(), in.binary()) : null;
        return new BlobReply.Done(state, snapshotTicks, versionTicks, appendOffset, leaseSeconds, accepted);
    }
}
