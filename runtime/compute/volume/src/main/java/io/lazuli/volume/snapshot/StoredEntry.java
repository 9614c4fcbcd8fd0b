package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Modes;

/**
 * One name in a stored directory.
 *
 * @param mode with the type
 * @param linkGroup the same for all names of an inode; 0 if it has only one
 * @param content the block map of a file or the listing of a directory; may be null
 */
record StoredEntry(byte[] name, int mode, Owner owner, long mtimeNanos, long linkGroup, long lengthBytes, Chunk content,
        byte[] target, ExtendedAttributes attributes) {

    /** It is stored above the bits of the mode, so that an entry without attributes has the same bytes in all versions. */
    private static final int HAS_ATTRIBUTES = 1 << 16;

    int type() {
        return Modes.type(mode);
    }

    void encode(Encoder out) {
        out.bytes(name).number(attributes.isEmpty() ? mode : mode | HAS_ATTRIBUTES).number(owner.user()).number(owner.group())
                .fixed(mtimeNanos).number(linkGroup);
        if (type() == Modes.FILE) {
            out.number(lengthBytes).chunk(content);
        } else if (type() == Modes.DIRECTORY) {
            out.chunk(content);
        } else if (type() == Modes.LINK) {
            out.bytes(target);
        }
        if (!attributes.isEmpty()) {
            attributes.encode(out);
        }
    }

    static StoredEntry decode(Decoder in) throws SnapshotDamagedException {
        byte[] name = in.bytes(Limits.MAX_NAME_BYTES);
        int flaggedMode = in.integer(HAS_ATTRIBUTES | Character.MAX_VALUE);
        int mode = flaggedMode & ~HAS_ATTRIBUTES;
        Decoder.require(Modes.isStorable(mode), "an entry has an unknown type");
        int type = Modes.type(mode);
        Owner owner = Owner.of(in.integer(Owner.MAX_ID), in.integer(Owner.MAX_ID));
        long mtimeNanos = in.fixed();
        long linkGroup = in.number(type == Modes.DIRECTORY ? 0 : Long.MAX_VALUE);
        long lengthBytes = type == Modes.FILE ? in.number(Limits.MAX_LENGTH_BYTES) : 0;
        Chunk content = switch (type) {
            case Modes.FILE -> in.chunk(BlockMaps.levelOf(lengthBytes));
            case Modes.DIRECTORY -> in.chunk(Chunk.MAX_LEVEL);
            default -> null;
        };
        byte[] target = type == Modes.LINK ? in.bytes(Limits.MAX_TARGET_BYTES) : Names.NONE;
        Decoder.require(type != Modes.LINK || Names.isValidTarget(target), "a link has no valid target");
        return new StoredEntry(name, mode, owner, mtimeNanos, linkGroup, lengthBytes, content, target,
                flaggedMode == mode ? ExtendedAttributes.NONE : ExtendedAttributes.decode(in, type));
    }
}
