package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Stat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Finds inodes by number. They are chained through a field of their own, where a map would take 60 bytes for each. */
final class InodeTable {

    private Inode[] buckets = new Inode[64];
    private int size;

    void add(Inode inode) {
        if (++size > buckets.length) {
            List<Inode> all = select(each -> true);
            buckets = new Inode[buckets.length * 2];
            all.forEach(this::insert);
        }
        insert(inode);
    }

    void remove(Inode inode) {
        int bucket = bucketOf(inode.number);
        Inode before = null;
        for (Inode each = buckets[bucket]; each != null; before = each, each = each.nextInBucket) {
            if (each == inode) {
                if (before == null) {
                    buckets[bucket] = inode.nextInBucket;
                } else {
                    before.nextInBucket = inode.nextInBucket;
                }
                size--;
                return;
            }
        }
    }

    /** Null if it is new. */
    Inode find(Stat stat, byte[] target) {
        Inode each = buckets[bucketOf(stat.inode())];
        while (each != null && !(each.is(stat) && Arrays.equals(each.target, target))) {
            each = each.nextInBucket;
        }
        return each;
    }

    /** On any device. */
    void forEachFile(long number, Consumer<Inode> action) {
        for (Inode each = buckets[bucketOf(number)]; each != null; each = each.nextInBucket) {
            if (each.number == number && each.isFile()) {
                action.accept(each);
            }
        }
    }

    List<Inode> select(Predicate<Inode> filter) {
        List<Inode> selected = new ArrayList<>();
        for (Inode first : buckets) {
            for (Inode each = first; each != null; each = each.nextInBucket) {
                if (filter.test(each)) {
                    selected.add(each);
                }
            }
        }
        return selected;
    }

    private void insert(Inode inode) {
        int bucket = bucketOf(inode.number);
        inode.nextInBucket = buckets[bucket];
        buckets[bucket] = inode;
    }

    private int bucketOf(long number) {
        return Long.hashCode(number ^ (number >>> 16)) & (buckets.length - 1);
    }
}
