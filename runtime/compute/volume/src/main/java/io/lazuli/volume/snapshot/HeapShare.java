package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One tree's part of the heap that all trees may take. So a program that makes many files cannot end its node. The
 * heap is shared max-min fairly, first by project and then by tree.
 *
 * <p>An {@link AttributeSpool.Ref} adds at most a fifth to an entry and is not counted, so attributes change no limit.
 */
final class HeapShare implements AutoCloseable {

    /** Above a quarter of the heap the largest projects must give way. Until they have, the others may grow up to a third. */
    record Pool(long maxTreeBytes, long budgetBytes, long ceilingBytes, AtomicLong totalBytes, Map<String, Project> projects) {

        static Pool ofHeap(long heapBytes) {
            return new Pool(heapBytes / 8, heapBytes / 4, heapBytes / 3, new AtomicLong(), new ConcurrentHashMap<>());
        }
    }

    /** The trees of one project. It is in its pool while it has any. */
    record Project(AtomicLong bytes, Set<HeapShare> shares) {}

    private static final Pool NODE = Pool.ofHeap(Runtime.getRuntime().maxMemory());
    /** A project gets this much whatever the others have taken. */
    private static final long GUARANTEED_BYTES = 1 << 20;
    private static final int ENTRY_BYTES = 224;
    private static final int DIRECTORY_BYTES = 256;

    private final Pool pool;
    private final String projectName;
    private final AtomicLong bytes = new AtomicLong();
    /** Null before its first entry, and after its end. */
    private Project project;
    private int entries;

    HeapShare(String projectName) {
        this(NODE, projectName);
    }

    HeapShare(Pool pool, String projectName) {
        this.pool = pool;
        this.projectName = projectName;
    }

    void add(byte[] name, Inode inode) throws IOException {
        if (project == null) {
            project = pool.projects.compute(projectName, (key, known) -> {
                Project joined = known != null ? known : new Project(new AtomicLong(), ConcurrentHashMap.newKeySet());
                joined.shares.add(this);
                return joined;
            });
        }
        entries++;
        resize(bytesOf(name, inode));
        check();
        if (project.bytes.get() > GUARANTEED_BYTES && pool.totalBytes.get() > pool.ceilingBytes) {
            throw new Limits.CrowdedException();
        }
    }

    void check() throws IOException {
        Limits.checkEntries(entries);
        if (bytes.get() > pool.maxTreeBytes) {
            throw new Limits.ExceededException("the list of a volume's files can take at most " + (pool.maxTreeBytes >> 20)
                    + " MiB of this node's heap (-Xmx in jvm.options)");
        }
        if (project != null && pool.totalBytes.get() > pool.budgetBytes && isAboveFairShare()) {
            throw new Limits.CrowdedException();
        }
    }

    /**
     * Whether the budget would be passed even with the larger trees of its project cut down to its size, and with all larger
     * projects cut down to what its project has then.
     */
    private boolean isAboveFairShare() {
        long ownBytes = bytes.get();
        long levelBytes = project.shares.stream().mapToLong(share -> Math.min(share.bytes.get(), ownBytes)).sum();
        return levelBytes > GUARANTEED_BYTES && pool.projects.values().stream()
                .mapToLong(each -> Math.min(each.bytes.get(), levelBytes)).sum() > pool.budgetBytes;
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
        project.bytes.addAndGet(addedBytes);
        pool.totalBytes.addAndGet(addedBytes);
    }

    private static int bytesOf(byte[] name, Inode inode) {
        return ENTRY_BYTES + name.length + inode.target.length + (inode instanceof Directory ? DIRECTORY_BYTES : 0);
    }

    @Override
    public void close() {
        if (project != null) {
            entries = 0;
            resize(-bytes.get());
            project.shares.remove(this);
            pool.projects.computeIfPresent(projectName, (key, known) -> known.shares.isEmpty() ? null : known);
            project = null;
        }
    }
}
