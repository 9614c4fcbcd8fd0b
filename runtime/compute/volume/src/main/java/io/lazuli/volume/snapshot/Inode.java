package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.Stat;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** A file, link, pipe or directory of a tree in memory. There may be a million, so it has no field to spare. */
sealed class Inode permits Directory {

    /** How far a file's stamp, which is its ctime, mtime and length, vouches for {@link #content}. */
    enum Trust {
        /** A write may be under way, or may follow within the same tick. */
        NONE,
        /** The stamp was settled during a pause, so each later write changes it. */
        NOTED,
        /** The content was read after that. */
        READ
    }

    /** One of an inode's names. Their order keeps a set fast when hashes collide. */
    static final class Name implements Comparable<Name> {

        final Directory parent;
        final byte[] bytes;
        /** Only the inode's newest name has them. Null if there are none. */
        private SequencedSet<Name> others;

        private Name(Directory parent, byte[] bytes) {
            this.parent = parent;
            this.bytes = bytes;
        }

        @Override
        public boolean equals(Object object) {
            return object instanceof Name other && parent == other.parent && Arrays.equals(bytes, other.bytes);
        }

        @Override
        public int hashCode() {
            return parent.hashCode() ^ Arrays.hashCode(bytes);
        }

        @Override
        public int compareTo(Name other) {
            return Arrays.compare(bytes, other.bytes);
        }
    }

    final byte[] target;
    int mode;
    Owner owner = Owner.NODE;
    long mtimeNanos;
    long lengthBytes;
    /** What it counts for on the disk. Only a scan sets it. */
    long diskBytes;
    /** Of a file. Unless it is trusted, it is only what the next reading compares with. */
    Chunk content;
    AttributeSpool.Ref attributes = AttributeSpool.Ref.NONE;
    /** Whether each change of the attributes since their reading has changed the stamp. */
    boolean hasTrustedAttributes;
    /** Null for the top, and for what was deleted. */
    Name name;

    int device;
    long number;
    long ctimeNanos;
    Trust trust = Trust.NONE;
    /** Whether the present pass over the tree has dealt with it. */
    boolean isDone;
    Inode nextInBucket;

    Inode(int mode, byte[] target) {
        this.mode = mode;
        this.target = target;
    }

    static Inode of(int mode, long mtimeNanos, byte[] target) {
        Inode inode = Modes.type(mode) == Modes.DIRECTORY ? new Directory(mode) : new Inode(mode, target);
        inode.mtimeNanos = mtimeNanos;
        return inode;
    }

    int type() {
        return Modes.type(mode);
    }

    boolean isFile() {
        return type() == Modes.FILE;
    }

    boolean isUnread() {
        return trust != Trust.READ && isFile();
    }

    boolean is(Stat stat) {
        return number == stat.inode() && device == stat.device() && type() == stat.type();
    }

    boolean hasSeveralNames() {
        return name != null && name.others != null;
    }

    /** The top has one too. */
    int countNames() {
        return hasSeveralNames() ? name.others.size() + 1 : 1;
    }

    boolean isKnownToHold(StoredEntry file) {
        return trust == Trust.READ && lengthBytes == file.lengthBytes() && Chunk.haveSameBytes(content, file.content());
    }

    /** It must be read again, although its stamp is the same. */
    void doubtContent() {
        if (trust == Trust.READ) {
            trust = Trust.NOTED;
        }
    }

    void addName(Directory parent, byte[] bytes) {
        Name added = new Name(parent, bytes);
        if (name != null) {
            added.others = name.others == null ? LinkedHashSet.newLinkedHashSet(1) : name.others;
            added.others.add(name);
            name.others = null;
        }
        name = added;
    }

    void removeName(Directory parent, byte[] bytes) {
        SequencedSet<Name> others = name.others;
        if (others == null) {
            name = null;
            return;
        }
        if (!others.remove(new Name(parent, bytes))) {
            name = others.removeLast();
        }
        name.others = others.isEmpty() ? null : others;
    }

    /** Makes the next scan examine it. */
    void suspect() {
        for (Name step = name; step != null; step = step.parent.name) {
            step.parent.addSuspect(step.bytes);
        }
    }
}
