package io.lazuli.storage.partition.directory;

import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.partition.writer.Calls;

/**
 * How a directory of tables or containers keeps the answers of calls. Durable format: golden-file tests hold it.
 *
 * <pre>
 * Done       1
 * Container  2 name number(8) state      {@link ContainerFormat}
 * </pre>
 */
final class TableDirectoryAnswers implements Calls.Format<TableDirectoryReply> {

    private static final byte DONE = 1;
    private static final byte CONTAINER = 2;

    @Override
    public byte[] encode(TableDirectoryReply answer) {
        return switch (answer) {
            case TableDirectoryReply.Done done -> new byte[] {DONE};
            case TableDirectoryReply.Container container -> {
                RowWriter out = new RowWriter(CONTAINER).text(container.state().name()).longs(container.state().number());
                ContainerFormat.write(out, container.state());
                yield out.bytes();
            }
            case TableDirectoryReply.Outdated outdated -> null;
            case TableDirectoryReply.Refused refused -> null;
            case TableDirectoryReply.Ranges ranges -> null;
        };
    }

    @Override
    public TableDirectoryReply decode(byte[] kept) {
        if (kept[0] == DONE) {
            return new TableDirectoryReply.Done();
        }
        RowScanner in = new RowScanner(kept, CONTAINER);
        return new TableDirectoryReply.Container(ContainerFormat.read(in, in.text(), in.longs()));
    }
}
