package io.lazuli.volume.snapshot;

import java.util.concurrent.atomic.AtomicLong;

/** One tree's part of the heap that all trees may take. So a program that makes many files cannot end its node. */
final class HeapShare implements AutoCloseable {

    private static final long MAX_TOTAL_BYTES = Runtime.getRuntime().maxMemory() / 3;
    /** A tree gets this much whatever the others have taken. */
    private static final long GUARANTEED_BYTES = 1 << 20;
    private static final int ENTRY_BYTES = 224;
    private static final int DIRECTORY_BYTES = 256;
    private static final AtomicLong TOTAL_BYTES = new AtomicLong();

    private long bytes;
    private int entries;

    void add(byte[] name, Inode inode) throws Limits.ExceededException {
        entries++;
        resize(bytesOf(name, inode));
        Limits.checkEntries(entries);
        if (bytes > GUARANTEED_BYTES && TOTAL_BYTES.get() > MAX_TOTAL_BYTES) {
            throw new Limits.ExceededException("the volumes of this node have too many files for its heap; "
                    + "delete some, or raise -Xmx in jvm.options");
        }
    }

    void remove(byte[] name, Inode inode) {
        entries--;
        resize(-bytesOf(name, inode));
    }

    int entries() {
        return entries;
    }

    private void resize(long addedBytes) {
        bytes += addedBytes;
        TOTAL_BYTES.addAndGet(addedBytes);
    }

    private static int bytesOf(byte[] name, Inode inode) {
        return ENTRY_BYTES + name.length + inode.target.length + (inode instanceof Directory ? DIRECTORY_BYTES : 0);
    }

    @Override
    public void close() {
        entries = 0;
        resize(-bytes);
    }
}
