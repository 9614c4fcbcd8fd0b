package io.lazuli.systemtest.sync;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** Makes contents of which no two are equal, since each gets at least 16 new random bytes. */
record Contents(SplittableRandom random) {

    /** From this size on, sync cuts a file into blocks. */
    static final int LARGE_BYTES = 2 << 20;
    private static final int NEW_BYTES = 16;
    private static final int SMALL_BYTES = 4_000;

    byte[] small() {
        return bytes(NEW_BYTES + random.nextInt(SMALL_BYTES));
    }

    byte[] large() {
        return bytes(LARGE_BYTES + random.nextInt(2 * LARGE_BYTES));
    }

    byte[] withInsertion(byte[] old) {
        byte[] more = small();
        int at = random.nextInt(old.length + 1);
        return ByteBuffer.allocate(old.length + more.length).put(old, 0, at).put(more).put(old, at, old.length - at).array();
    }

    /** Has the same size, unless that is too small. */
    byte[] withOtherBytes(byte[] old) {
        return old.length < NEW_BYTES ? small()
                : ByteBuffer.wrap(old.clone()).put(random.nextInt(old.length - NEW_BYTES + 1), bytes(NEW_BYTES)).array();
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
