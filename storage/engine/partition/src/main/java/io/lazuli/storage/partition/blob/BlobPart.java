package io.lazuli.storage.partition.blob;

import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.store.Row;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One row of a blob's index or data ({@link BlobRows}) with its key and value decoded. Blobs leave and enter a cloud as parts.
 * A part is as bounded as its row, however large the blob is.
 */
public sealed interface BlobPart {

    /** The blob's name. */
    String blob();

    Row row();

    /** The runs that it names, in order. A run may be there several times. */
    default List<ChunkRun> runs() {
        return List.of();
    }

    /** The largest number in it that a range has given. */
    long latestTicks();

    /** Which of a blob's states a {@link State} is. */
    enum Role { CURRENT, SNAPSHOT, VERSION }

    record State(Role role, BlobState state) implements BlobPart {

        @Override
        public String blob() {
            return state.name();
        }

        @Override
        public Row row() {
            byte[] key = switch (role) {
                case CURRENT -> BlobRows.currentKey(blob());
                case SNAPSHOT -> BlobRows.snapshotKey(blob(), state.snapshotTicks());
                case VERSION -> BlobRows.versionKey(blob(), state.versionTicks());
            };
            return new Row(key, BlobRows.stateValue(state));
        }

        @Override
        public List<ChunkRun> runs() {
            return state.content() instanceof BlobContent.Blocks blocks ? runsOf(blocks.blocks()) : List.of();
        }

        @Override
        public long latestTicks() {
            return state.change();
        }
    }

    /** @param offset of its first block's first byte */
    record Segment(String blob, long contentId, long offset, List<BlockRef> blocks) implements BlobPart {

        @Override
        public Row row() {
            return new Row(BlobRows.segmentKey(blob, contentId, offset), BlobRows.segmentValue(blocks));
        }

        @Override
        public List<ChunkRun> runs() {
            return runsOf(blocks);
        }

        @Override
        public long latestTicks() {
            return contentId;
        }
    }

    /** @param former false of the window's present row, see {@link PageMap} */
    record Window(String blob, long contentId, long offset, boolean former, PageWindow window) implements BlobPart {

        @Override
        public Row row() {
            byte[] key = former
                    ? BlobRows.formerPagesKey(blob, contentId, offset, window.generation())
                    : BlobRows.pagesKey(blob, contentId, offset);
            return new Row(key, window.encode());
        }

        @Override
        public List<ChunkRun> runs() {
            return window.slices().stream().map(PageWindow.Slice::run).toList();
        }

        @Override
        public long latestTicks() {
            return contentId;
        }
    }

    record Uncommitted(String blob, UncommittedBlocks blocks) implements BlobPart {

        @Override
        public Row row() {
            return new Row(BlobRows.uncommittedKey(blob), blocks.encode());
        }

        @Override
        public long latestTicks() {
            return blocks.session();
        }
    }

    record UncommittedBlock(String blob, long session, BlockRef block) implements BlobPart {

        @Override
        public Row row() {
            return new Row(BlobRows.uncommittedBlockKey(blob, session, block.id()), BlobRows.runValue(block.run()));
        }

        @Override
        public List<ChunkRun> runs() {
            return List.of(block.run());
        }

        @Override
        public long latestTicks() {
            return session;
        }
    }

    record InlineBytes(String blob, long contentId, byte[] bytes) implements BlobPart {

        @Override
        public Row row() {
            return new Row(BlobRows.inlineKey(blob, contentId), BlobRows.inlineValue(bytes));
        }

        @Override
        public long latestTicks() {
            return contentId;
        }
    }

    /** @throws IllegalArgumentException if it is no row of a blob's index or data */
    static BlobPart of(Row row) {
        byte[] value = row.value();
        return switch (BlobRows.parse(row.key())) {
            case BlobRowKey.Current key -> new State(Role.CURRENT, BlobRows.state(row.key(), value));
            case BlobRowKey.Snapshot key -> new State(Role.SNAPSHOT, BlobRows.state(row.key(), value));
            case BlobRowKey.Version key -> new State(Role.VERSION, BlobRows.state(row.key(), value));
            case BlobRowKey.Segment key -> new Segment(key.blob(), key.contentId(), key.offset(), BlobRows.segment(value));
            case BlobRowKey.Pages key ->
                    new Window(key.blob(), key.contentId(), key.offset(), key.generation() != 0, PageWindow.decode(value));
            case BlobRowKey.Uncommitted key -> new Uncommitted(key.blob(), UncommittedBlocks.decode(value));
            case BlobRowKey.UncommittedBlock key ->
                    new UncommittedBlock(key.blob(), key.session(), new BlockRef(key.id(), BlobRows.run(value)));
            case BlobRowKey.InlineBytes key -> new InlineBytes(key.blob(), key.contentId(), copyOf(BlobRows.inlineBytes(value)));
        };
    }

    private static byte[] copyOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private static List<ChunkRun> runsOf(List<BlockRef> blocks) {
        return blocks.stream().map(BlockRef::run).toList();
    }
}
