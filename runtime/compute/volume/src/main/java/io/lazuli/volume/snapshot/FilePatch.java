package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import java.io.IOException;

/** Finds the blocks in which an existing file differs from a stored one of the same length. It makes the holes itself. */
final class FilePatch {

    private final Chunk.Source source;
    private final Descriptor file;
    private final long fileBytes;
    private final BlockMaps.Visitor onDifferent;
    private final byte[] leaf;

    FilePatch(Chunk.Source source, Descriptor file, long fileBytes, BlockMaps.Visitor onDifferent) {
        this.source = source;
        this.file = file;
        this.fileBytes = fileBytes;
        this.onDifferent = onDifferent;
        leaf = new byte[(int) Math.min(fileBytes, BlockMaps.LEAF_BYTES)];
    }

    void compareWith(Chunk map) throws IOException {
        compare(map, Math.max(1, BlockMaps.levelOf(fileBytes)), 0);
    }

    /** Does the same without reading the file, whose content was that of a known map before it got its length. */
    void compareWith(Chunk map, Chunk.Source knownSource, Chunk known) throws IOException {
        int level = Math.max(1, BlockMaps.levelOf(fileBytes));
        if (known != null && known.level() > level) {
            compareWith(map);
        } else {
            compareMaps(map, level, 0, knownSource, known);
        }
    }

    private void compareMaps(Chunk map, int level, long position, Chunk.Source knownSource, Chunk known) throws IOException {
        if (position >= fileBytes || (Chunk.haveSameBytes(map, known) && (map == null || map.level() == known.level()))) {
            return;
        }
        if (level == 0) {
            replaceBlock(map, position, (int) Math.min(BlockMaps.BLOCK_BYTES, fileBytes - position));
            return;
        }
        Chunk[] knownChildren;
        try {
            knownChildren = BlockMaps.children(knownSource, known, level);
        } catch (IOException e) {
            // The local copy is lost, or a pack of the new snapshot has taken its number.
            compare(map, level, position);
            return;
        }
        Chunk[] children = BlockMaps.children(source, map, level);
        for (int i = 0; i < children.length; i++) {
            compareMaps(children[i], level - 1, position + i * BlockMaps.spanBytes(level - 1), knownSource, knownChildren[i]);
        }
    }

    private void compare(Chunk map, int level, long position) throws IOException {
        long lengthBytes = Math.min(BlockMaps.spanBytes(level), fileBytes - position);
        if (lengthBytes <= 0 || (level > 0 && file.isHole(position, lengthBytes))) {
            BlockMaps.visit(source, map, position, fileBytes, onDifferent);
        } else if (level == 0) {
            compareBlock(map, position, (int) lengthBytes);
        } else if (map != null || !file.punchHole(position, lengthBytes)) {
            Tasks.checkInterrupt();
            if (level == 1 && !file.readFully(position, leaf, (int) lengthBytes)) {
                throw new IOException("a file has changed during the restore");
            }
            Chunk[] children = BlockMaps.children(source, map, level);
            for (int i = 0; i < children.length; i++) {
                compare(children[i], level - 1, position + i * BlockMaps.spanBytes(level - 1));
            }
        }
    }

    private void compareBlock(Chunk block, long position, int lengthBytes) throws IOException {
        if (!Chunk.haveSameBytes(block, BlockMaps.blockOf(leaf, (int) (position % BlockMaps.LEAF_BYTES), lengthBytes))) {
            replaceBlock(block, position, lengthBytes);
        }
    }

    private void replaceBlock(Chunk block, long position, int lengthBytes) throws IOException {
        if (block != null) {
            BlockMaps.visit(source, block, position, fileBytes, onDifferent);
        } else if (!file.punchHole(position, lengthBytes)) {
            file.write(position, new byte[lengthBytes], 0, lengthBytes);
        }
    }
}
