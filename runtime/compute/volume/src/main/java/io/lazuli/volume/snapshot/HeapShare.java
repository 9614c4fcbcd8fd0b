package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** One tree's part of the heap that all trees may take. So a program that makes many files cannot end its node. */
final class HeapShare implements AutoCloseable {

    /** Above a quarter of the heap the largest trees must give way. Until they have, the others may grow up to a third. */
    record Pool(long maxTreeBytes, long budgetBytes, long ceilingBytes, AtomicLong totalBytes, Set<HeapShare> shares) {

        static Pool ofHeap(long heapBytes) {
            return new Pool(heapBytes / 8, heapBytes / 4, heapBytes / 3, new AtomicLong(), ConcurrentHashMap.newKeySet());
        }
    }

    private static final class SharedAttributes {

        private final ExtendedAttributes attributes;
        private int names;

        SharedAttributes(ExtendedAttributes attributes) {
            this.attributes = attributes;
        }
    }

    private static final Pool NODE = Pool.ofHeap(Runtime.getRuntime().maxMemory());
    /** A tree gets this much whatever the others have taken. */
    private static final long GUARANTEED_BYTES = 1 << 20;
    private static final int ENTRY_BYTES = 224;
    private static final int DIRECTORY_BYTES = 256;
    private static final int ATTRIBUTES_BYTES = 104;

    private final Pool pool;
    private final AtomicLong bytes = new AtomicLong();
    /** It is sorted, because a program could make hashes collide. */
    private final Map<ExtendedAttributes, SharedAttributes> sharedAttributes = new TreeMap<>(ExtendedAttributes.ORDER);
    private int entries;
    private long storedAttributesBytes;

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
        inode.attributes = acquire(inode.attributes, 1);
        checkGrowth();
    }

    /**
     * Counts attributes for so many more names. Equal ones take the heap once, as do the ACLs that files have inherited.
     *
     * @return the object to keep in their place
     */
    ExtendedAttributes acquire(ExtendedAttributes attributes, int names) {
        if (attributes.isEmpty()) {
            return attributes;
        }
        SharedAttributes shared = sharedAttributes.computeIfAbsent(attributes, SharedAttributes::new);
        if (shared.names == 0) {
            resize(ATTRIBUTES_BYTES + attributes.storedBytes());
        }
        shared.names += names;
        storedAttributesBytes += (long) names * attributes.storedBytes();
        return shared.attributes;
    }

    void release(ExtendedAttributes attributes, int names) {
        if (attributes.isEmpty()) {
            return;
        }
        SharedAttributes shared = sharedAttributes.get(attributes);
        shared.names -= names;
        storedAttributesBytes -= (long) names * attributes.storedBytes();
        if (shared.names == 0) {
            sharedAttributes.remove(attributes);
            resize(-ATTRIBUTES_BYTES - attributes.storedBytes());
        }
    }

    /** As {@link #check}, for a tree that has just grown. */
    void checkGrowth() throws IOException {
        check();
        if (bytes.get() > GUARANTEED_BYTES && pool.totalBytes.get() > pool.ceilingBytes) {
            throw new Limits.CrowdedException();
        }
    }

    /** A tree is above its fair share if the budget would be passed even with all larger trees cut down to its size. */
    void check() throws IOException {
        long ownBytes = bytes.get();
        Limits.checkEntries(entries);
        Limits.checkAllAttributes(storedAttributesBytes);
        if (ownBytes > pool.maxTreeBytes) {
            throw new Limits.ExceededException("the list of a volume's files and their attributes can take at most "
                    + (pool.maxTreeBytes >> 20) + " MiB of this node's heap (-Xmx in jvm.options)");
        }
        if (ownBytes > GUARANTEED_BYTES && pool.totalBytes.get() > pool.budgetBytes
                && pool.shares.stream().mapToLong(share -> Math.min(share.bytes.get(), ownBytes)).sum() > pool.budgetBytes) {
            throw new Limits.CrowdedException();
        }
    }

    void remove(byte[] name, Inode inode) {
        entries--;
        resize(-bytesOf(name, inode));
        release(inode.attributes, 1);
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
        sharedAttributes.clear();
        storedAttributesBytes = 0;
        resize(-bytes.get());
        pool.shares.remove(this);
    }
}
