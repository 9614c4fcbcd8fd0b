package io.lazuli.volume.snapshot;

import java.io.IOException;

/** What a volume may hold. */
public final class Limits {

    static final int MAX_ENTRIES = 1_000_000;
    /** The most names in a path. */
    static final int MAX_DEPTH = 256;
    static final int MAX_NAME_BYTES = 255;
    static final int MAX_TARGET_BYTES = 4095;
    /** Of the namespace {@code user}, for one inode. */
    static final int MAX_ATTRIBUTES = 1000;
    /** Of the stored form of one inode's attributes and ACLs, which is little more than their names and values. */
    static final int MAX_ATTRIBUTES_BYTES = 128 << 10;
    /** The same of a whole volume. An inode counts for each of its names, because a snapshot stores them with each. */
    static final long MAX_ALL_ATTRIBUTES_BYTES = 1L << 30;
    /** Of one file, and of all together. */
    static final long MAX_LENGTH_BYTES = 1L << 60;

    /** The node has no heap left for a tree that is within its own limits. */
    static final class CrowdedException extends IOException {

        private static final long serialVersionUID = 1;

        CrowdedException() {
            super("the volumes of this node have too many files for its heap; delete some, or raise -Xmx in jvm.options");
        }
    }

    /** A tree passes a limit of its own, whatever the other trees have. */
    public static final class ExceededException extends IOException {

        private static final long serialVersionUID = 1;

        ExceededException(String message) {
            super(message);
        }
    }

    private Limits() {}

    static void checkEntries(long entries) throws ExceededException {
        if (entries > MAX_ENTRIES) {
            throw new ExceededException("a volume can have at most " + MAX_ENTRIES + " files, directories and links");
        }
    }

    static void checkDepth(int depth) throws ExceededException {
        if (depth > MAX_DEPTH) {
            throw new ExceededException("a volume can have at most " + MAX_DEPTH + " levels of directories");
        }
    }

    static void checkAttributes(int count, long lengthBytes) throws ExceededException {
        if (count > MAX_ATTRIBUTES || lengthBytes > MAX_ATTRIBUTES_BYTES) {
            throw new ExceededException("a file in a snapshot can have at most " + MAX_ATTRIBUTES + " extended attributes, with "
                    + (MAX_ATTRIBUTES_BYTES >> 10) + " KiB in all; remove some");
        }
    }

    static void checkAllAttributes(long lengthBytes) throws ExceededException {
        if (lengthBytes > MAX_ALL_ATTRIBUTES_BYTES) {
            throw tooManyAttributes();
        }
    }

    static ExceededException tooManyAttributes() {
        return new ExceededException("a snapshot can have at most " + (MAX_ALL_ATTRIBUTES_BYTES >> 20)
                + " MiB of extended attributes and ACLs; remove some");
    }

    static void checkLength(long lengthBytes) throws ExceededException {
        if (lengthBytes > MAX_LENGTH_BYTES) {
            throw new ExceededException("a volume can have at most " + MAX_LENGTH_BYTES + " bytes");
        }
    }
}
