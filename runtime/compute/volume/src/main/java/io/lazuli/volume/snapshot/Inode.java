package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.Stat;
import java.util.Arrays;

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

    /** One of an inode's names. They form a list. */
    static final class Name {

        final Directory parent;
        final byte[] bytes;
        private Name next;

        private Name(Directory parent, byte[] bytes, Name next) {
            this.parent = parent;
            this.bytes = bytes;
            this.next = next;
        }
    }

    final byte[] target;
    int mode;
    long mtimeNanos;
    long lengthBytes;
    /** Of a file. Unless it is trusted, it is only what the next reading compares with. */
    Chunk content;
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
        return name != null && name.next != null;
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
        name = new Name(parent, bytes, name);
    }

    void removeName(Directory parent, byte[] bytes) {
        Name before = null;
        Name found = name;
        while (found.parent != parent || !Arrays.equals(found.bytes, bytes)) {
            before = found;
            found = found.next;
        }
        if (before == null) {
            name = found.next;
        } else {
            before.next = found.next;
        }
    }

    /** Makes the next scan examine it. */
    void suspect() {
        for (Name step = name; step != null; step = step.parent.name) {
            step.parent.addSuspect(step.bytes);
        }
    }
}
