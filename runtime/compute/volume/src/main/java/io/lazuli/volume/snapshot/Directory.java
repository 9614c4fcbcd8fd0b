package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A directory of a tree in memory. */
final class Directory extends Inode {

    final NavigableMap<byte[], Inode> children = new TreeMap<>(Names.ORDER);
    /** Whether the next scan examines all its names. */
    boolean needsListing = true;
    /** 0 if it has none. */
    int watch;

    private Set<byte[]> suspects;

    Directory(int mode) {
        super(mode, Names.NONE);
    }

    /** The name must be free. */
    void add(byte[] childName, Inode child, HeapShare heap) throws IOException {
        children.put(childName, child);
        child.addName(this, childName);
        heap.add(childName, child);
    }

    /** Returns what had the name, or null. */
    Inode remove(byte[] childName, HeapShare heap) {
        Inode child = children.remove(childName);
        if (child != null) {
            child.removeName(this, childName);
            heap.remove(childName, child);
        }
        return child;
    }

    boolean isWithin(Inode other) {
        return this == other || (name != null && name.parent.isWithin(other));
    }

    void addSuspect(byte[] childName) {
        if (suspects == null) {
            suspects = new TreeSet<>(Names.ORDER);
        }
        suspects.add(childName);
    }

    boolean hasSuspects() {
        return suspects != null;
    }

    Set<byte[]> takeSuspects() {
        Set<byte[]> taken = suspects == null ? Set.of() : suspects;
        suspects = null;
        return taken;
    }
}
