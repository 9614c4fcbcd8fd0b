package io.lazuli.volume.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * A valid POSIX ACL, with its entries in order. Whoever makes one of invalid entries gets an {@link IllegalArgumentException}.
 *
 * <p>In a snapshot its ids are those of an {@link Owner}. Any other id of the machine follows from {@link #FIRST_MACHINE_ID}
 * on, so that its rights never go to the node's user.
 */
record Acl(List<Entry> entries) {

    static final String ACCESS_ATTRIBUTE = "system.posix_acl_access";
    static final String DEFAULT_ATTRIBUTE = "system.posix_acl_default";
    /** So many fit into the value of an attribute. */
    static final int MAX_ENTRIES = 8191;
    static final long FIRST_MACHINE_ID = Owner.MAX_ID + 1L;
    static final Acl NONE = new Acl(List.of());

    private static final long MAX_MACHINE_ID = 0xffff_ffffL;
    private static final int KERNEL_VERSION = 2;
    private static final int KERNEL_ENTRY_BYTES = 8;
    private static final int ALL_PERMISSIONS = 7;

    /** In the order that the kernel demands. */
    enum Tag {
        OWNER(0x01), USER(0x02), OWNING_GROUP(0x04), GROUP(0x08), MASK(0x10), OTHER(0x20);

        private static final List<Tag> ALL = List.of(values());

        /** The kernel's number, which is stored too. */
        private final int code;

        Tag(int code) {
            this.code = code;
        }

        static Tag of(int code) {
            return ALL.stream().filter(tag -> tag.code == code).findAny().orElseThrow(Acl::invalid);
        }

        boolean hasId() {
            return this == USER || this == GROUP;
        }

        /** Where a mode has this entry's permissions, if the ACL has a mask; else -1. */
        private int modeShift() {
            return switch (this) {
                case OWNER -> 6;
                case MASK -> 3;
                case OTHER -> 0;
                case USER, OWNING_GROUP, GROUP -> -1;
            };
        }
    }

    /** @param id 0 unless the tag has one */
    record Entry(Tag tag, int permissions, long id) {

        Entry {
            if ((permissions & ~ALL_PERMISSIONS) != 0) {
                throw invalid();
            }
            id = tag.hasId() ? id : 0;
        }
    }

    Acl {
        entries = entries.stream().sorted(Comparator.comparing(Entry::tag).thenComparingLong(Entry::id)).toList();
        long masks = count(entries, Tag.MASK);
        boolean isValid = entries.size() <= MAX_ENTRIES && count(entries, Tag.OWNER) == 1 && count(entries, Tag.OWNING_GROUP) == 1
                && count(entries, Tag.OTHER) == 1 && (masks == 1 || entries.size() == 3);
        if (!isValid && !entries.isEmpty()) {
            throw invalid();
        }
    }

    static IllegalArgumentException invalid() {
        return new IllegalArgumentException("has an ACL that is not valid");
    }

    private static long count(List<Entry> entries, Tag tag) {
        return entries.stream().filter(entry -> entry.tag == tag).count();
    }

    /** Parses the value of {@link #ACCESS_ATTRIBUTE} or {@link #DEFAULT_ATTRIBUTE}. */
    static Acl ofAttribute(byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN);
        if (value.length % KERNEL_ENTRY_BYTES != Integer.BYTES || in.getInt() != KERNEL_VERSION) {
            throw invalid();
        }
        List<Entry> entries = new ArrayList<>();
        while (in.hasRemaining()) {
            entries.add(new Entry(Tag.of(in.getChar()), in.getChar(), Integer.toUnsignedLong(in.getInt())));
        }
        return new Acl(entries);
    }

    byte[] toAttribute() {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + entries.size() * KERNEL_ENTRY_BYTES).order(ByteOrder.LITTLE_ENDIAN)
                .putInt(KERNEL_VERSION);
        for (Entry entry : entries) {
            out.putChar((char) entry.tag.code).putChar((char) entry.permissions).putInt(entry.tag.hasId() ? (int) entry.id : -1);
        }
        return out.array();
    }

    static Acl decode(Decoder in) throws SnapshotDamagedException {
        List<Entry> entries = new ArrayList<>();
        try {
            for (int left = in.integer(MAX_ENTRIES); left > 0; left--) {
                Tag tag = Tag.of(in.integer(Byte.MAX_VALUE));
                int permissions = in.integer(ALL_PERMISSIONS);
                entries.add(new Entry(tag, permissions, tag.hasId() ? in.number(FIRST_MACHINE_ID + MAX_MACHINE_ID) : 0));
            }
            return entries.isEmpty() ? NONE : new Acl(entries);
        } catch (IllegalArgumentException e) {
            throw new SnapshotDamagedException("the snapshot is damaged: an entry " + e.getMessage());
        }
    }

    void encode(Encoder out) {
        out.number(entries.size());
        for (Entry entry : entries) {
            out.number(entry.tag.code).number(entry.permissions);
            if (entry.tag.hasId()) {
                out.number(entry.id);
            }
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Without a mask an access ACL says no more than the mode. */
    boolean hasMask() {
        return count(entries, Tag.MASK) > 0;
    }

    /** For stored ids. */
    boolean hasImageIds() {
        return entries.stream().anyMatch(entry -> entry.id > 0 && entry.id < FIRST_MACHINE_ID);
    }

    Acl mapIds(LongUnaryOperator users, LongUnaryOperator groups) {
        return new Acl(entries.stream().map(entry -> !entry.tag.hasId() ? entry
                : new Entry(entry.tag, entry.permissions, (entry.tag == Tag.USER ? users : groups).applyAsLong(entry.id)))
                .toList());
    }

    /** What {@code chmod} makes of an access ACL with a mask. */
    Acl withMode(int mode) {
        return new Acl(entries.stream().map(entry -> entry.tag.modeShift() < 0 ? entry
                : new Entry(entry.tag, (mode >> entry.tag.modeShift()) & ALL_PERMISSIONS, 0)).toList());
    }

    /** The nine permission bits of a file that has this access ACL with a mask. */
    int mode() {
        return entries.stream().filter(entry -> entry.tag.modeShift() >= 0)
                .mapToInt(entry -> entry.permissions << entry.tag.modeShift()).sum();
    }
}
