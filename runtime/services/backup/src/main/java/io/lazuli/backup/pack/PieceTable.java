package io.lazuli.backup.pack;

import io.lazuli.kernel.files.Sha256;
import java.util.ArrayList;
import java.util.List;

/**
 * Rows of numbers, found by the name of a piece, of which 128 bits of SHA-256 are kept. A row takes 16 bytes, 8 for each column,
 * and 8 to 16 in the hash table. A name may have several rows. Rows are numbered from 0 as they are added. Several threads may
 * read while none adds.
 */
final class PieceTable {

    private static final int KEY_WORDS = 2;
    private static final int BLOCK_ROWS = 4096;

    private final int rowWords;
    private final List<long[]> blocks = new ArrayList<>();
    /** Open addressing; a row's number plus one, or 0. At most half full. */
    private int[] slots = new int[1024];
    private int rows;

    PieceTable(int columns) {
        rowWords = KEY_WORDS + columns;
    }

    int size() {
        return rows;
    }

    void add(String name, long... columns) {
        if (rows % BLOCK_ROWS == 0) {
            blocks.add(new long[BLOCK_ROWS * rowWords]);
        }
        String key = Sha256.of(name);
        long[] block = blocks.getLast();
        int start = rows % BLOCK_ROWS * rowWords;
        block[start] = Sha256.word(key, 0);
        block[start + 1] = Sha256.word(key, 1);
        System.arraycopy(columns, 0, block, start + KEY_WORDS, columns.length);
        if (2 * rows >= slots.length) {
            slots = new int[2 * slots.length];
            for (int row = 0; row < rows; row++) {
                link(row);
            }
        }
        link(rows++);
    }

    /** In the order in which they were added. */
    List<Integer> find(String name) {
        String key = Sha256.of(name);
        return find(Sha256.word(key, 0), Sha256.word(key, 1));
    }

    /** All rows with the name that this one has. */
    List<Integer> namesakes(int row) {
        return find(word(row, 0), word(row, 1));
    }

    long column(int row, int column) {
        return word(row, KEY_WORDS + column);
    }

    private List<Integer> find(long first, long second) {
        List<Integer> found = new ArrayList<>(1);
        for (int slot = slot(first); slots[slot] != 0; slot = slot(slot + 1L)) {
            int row = slots[slot] - 1;
            if (word(row, 0) == first && word(row, 1) == second) {
                found.add(row);
            }
        }
        return found;
    }

    private void link(int row) {
        int slot = slot(word(row, 0));
        while (slots[slot] != 0) {
            slot = slot(slot + 1L);
        }
        slots[slot] = row + 1;
    }

    private int slot(long hash) {
        return (int) hash & (slots.length - 1);
    }

    private long word(int row, int index) {
        return blocks.get(row / BLOCK_ROWS)[row % BLOCK_ROWS * rowWords + index];
    }
}
