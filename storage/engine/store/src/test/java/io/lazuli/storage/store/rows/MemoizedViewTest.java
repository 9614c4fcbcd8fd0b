package io.lazuli.storage.store.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.storage.store.RowPage;
import org.junit.jupiter.api.Test;

class MemoizedViewTest {

    private int lookups;

    @Test
    void aRowIsLookedUpOnceAndEachReaderGetsItsOwnCopy() {
        MemoizedView view = new MemoizedView(new RowDatabase.View() {
            @Override
            public byte[] get(byte[] key) {
                lookups++;
                return key.length == 0 ? null : key.clone();
            }

            @Override
            public RowPage scan(byte[] from, byte[] to, int maxRows, int maxBytes, boolean reverse) {
                throw new UnsupportedOperationException();
            }
        });
        assertNotSame(view.get(new byte[] {1}), view.get(new byte[] {1}));
        assertArrayEquals(new byte[] {2}, view.get(new byte[] {2}));
        assertArrayEquals(new byte[] {1}, view.get(new byte[] {1}));
        assertEquals(2, lookups);
        assertNull(view.get(new byte[0]));
    }
}
