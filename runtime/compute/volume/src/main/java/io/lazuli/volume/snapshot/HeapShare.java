package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One tree's part of the heap that all trees may take. So a program that makes many files cannot end its node. An
 * {@link AttributeSpool.Ref} adds at most a fifth to an entry and is not counted, so attributes change no limit.
 */
final class HeapShare implements AutoCloseable {

    /** Above a quarter of the heap the largest trees must give way. Until they have, the others may grow up to a third. */
    record Pool(long maxTreeBytes, long budgetBytes, long ceilingBytes, AtomicLong totalBytes, Set<HeapShare> shares) {

        static Pool ofHeap(long heapBytes) {
            return new Pool(heapBytes / 8, heapBytes / 4, heapBytes / 3, new AtomicLong(), ConcurrentHashMap.newKeySet());
        }
    }

    private static final Pool NODE = Pool.ofHeap(Runtime.getRuntime().maxMemory());
    /** A tree gets this much whatever the others have taken. */
    private static final long GUARANTEED_BYTES = 1 << 20;
    private static final int ENTRY_BYTES = 224;
    private static final int DIRECTORY_BYTES = 256;

    private final Pool pool;
    private final AtomicLong bytes = new AtomicLong();
    private int entries;

    HeapShare() {
        this(NODE);
    }

    HeapShare(Pool pool) {
        this.pool = pool;
    }

    void add(byte[] name, Inode inode) throws IOException {
        if (entries++ == 0) {
            pool.shares.add(this);
        }
        resize(bytesOf(name, inode));
        check();
        if (bytes.get() > GUARANTEED_BYTES && pool.totalBytes.get() > pool.ceilingBytes) {
            throw new Limits.CrowdedException();
        }
    }

    /** A tree is above its fair share if the budget would be passed even with all larger trees cut down to its size. */
    void check() throws IOException {
        long ownBytes = bytes.get();
        Limits.checkEntries(entries);
        if (ownBytes > pool.maxTreeBytes) {
            throw new Limits.ExceededException("the list of a volume's files can take at most " + (pool.maxTreeBytes >> 20)
                    + " MiB of this node's heap (-Xmx in jvm.options)");
        }
        if (ownBytes > GUARANTEED_BYTES && pool.totalBytes.get() > pool.budgetBytes
                && pool.shares.stream().mapToLong(share -> Math.min(share.bytes.get(), ownBytes)).sum() > pool.budgetBytes) {
            throw new Limits.CrowdedException();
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
        bytes.addAndGet(addedBytes);
        pool.totalBytes.addAndGet(addedBytes);
    }

    private static int bytesOf(byte[] name, Inode inode) {
        return ENTRY_BYTES + name.length + inode.target.length + (inode instanceof Directory ? DIRECTORY_BYTES : 0);
    }

    @Override
    public void close() {
        entries = 0;
        resize(-bytes.get());
        pool.shares.remove(this);
    }
}
