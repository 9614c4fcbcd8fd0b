package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The top of a snapshot, and all packs that it needs. It ends the last pack, which it lists without a name.
 *
 * @param creditBytes what compaction was allowed to store again, and has not used
 * @param hasOwners whether an entry belongs to an id of an image, or has one in an ACL
 * @param hasAttributes whether an entry has {@link ExtendedAttributes}
 */
record Manifest(StoredEntry top, Map<Integer, Pack> packs, long creditBytes, boolean hasOwners, boolean hasAttributes) {

    private static final int VERSION = 1;
    /** It has the same layout. A reader that would drop the owners refuses it. */
    private static final int VERSION_WITH_OWNERS = 2;
    /** Its entries may have attributes, and the number after the version says whether it has owners. */
    private static final int VERSION_WITH_ATTRIBUTES = 3;
    private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1,64}");
    /** It ends the reference of a snapshot with attributes, so that a backup knows the format without a read. */
    private static final String ATTRIBUTES_SUFFIX = ":attributes";
    private static final Pattern REFERENCE = Pattern.compile(
            "(" + NAME + "):(\\d{1,9}):(\\d{1,9}):([0-9a-f]{16})([0-9a-f]{16})(?:" + ATTRIBUTES_SUFFIX + ")?");

    static String reference(String pack, Chunk chunk, boolean hasAttributes) {
        return pack + ":" + chunk.offset() + ":" + chunk.lengthBytes() + ":" + HexFormat.of().toHexDigits(chunk.hashHigh())
                + HexFormat.of().toHexDigits(chunk.hashLow()) + (hasAttributes ? ATTRIBUTES_SUFFIX : "");
    }

    static boolean hasAttributes(SnapshotRoot root) {
        return root.reference().endsWith(ATTRIBUTES_SUFFIX);
    }

    static Manifest read(PackStore store, SnapshotRoot root) throws IOException {
        Matcher parts = REFERENCE.matcher(root.reference());
        Decoder.require(parts.matches() && Integer.parseInt(parts.group(3)) <= Pack.MAX_BYTES, "its reference is not valid");
        Chunk chunk = new Chunk(0, 0, Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)),
                HexFormat.fromHexDigitsToLong(parts.group(4)), HexFormat.fromHexDigitsToLong(parts.group(5)));
        byte[] bytes = store.read(parts.group(1), chunk.offset(), chunk.lengthBytes());
        chunk.check(bytes, 0);
        return decode(bytes, parts.group(1));
    }

    static Manifest decode(byte[] bytes, String ownPack) throws IOException {
        Decoder in = new Decoder(bytes);
        int version = in.integer(Byte.MAX_VALUE);
        if (version < VERSION || version > VERSION_WITH_ATTRIBUTES) {
            throw new IOException("the snapshot has format " + version + ", which this version of Lazuli cannot read");
        }
        boolean hasAttributes = version == VERSION_WITH_ATTRIBUTES;
        boolean hasOwners = hasAttributes ? in.integer(1) == 1 : version == VERSION_WITH_OWNERS;
        StoredEntry top = StoredEntry.decode(in);
        Decoder.require(top.type() == Modes.DIRECTORY && top.name().length == 0, "its top is no directory");
        long creditBytes = in.number(Limits.MAX_LENGTH_BYTES);
        Map<Integer, Pack> packs = new HashMap<>();
        while (in.hasMore()) {
            int number = in.integer(Integer.MAX_VALUE);
            String name = new String(in.bytes(Pack.MAX_NAME_BYTES), StandardCharsets.US_ASCII);
            Decoder.require(name.isEmpty() || NAME.matcher(name).matches(), "the name of a pack is not valid");
            boolean isTree = in.integer(1) == 1;
            packs.put(number, new Pack(number, name.isEmpty() ? ownPack : name, isTree, in.integer(Pack.MAX_BYTES),
                    in.integer(Pack.MAX_BYTES), isTree ? in.fixed() : 0));
        }
        return new Manifest(top, packs, creditBytes, hasOwners, hasAttributes);
    }

    byte[] encode() throws Limits.ExceededException {
        Encoder out = hasAttributes ? new Encoder().number(VERSION_WITH_ATTRIBUTES).number(hasOwners ? 1 : 0)
                : new Encoder().number(hasOwners ? VERSION_WITH_OWNERS : VERSION);
        top.encode(out);
        out.number(creditBytes);
        for (Pack pack : packs.values()) {
            out.number(pack.number()).bytes(pack.name().getBytes(StandardCharsets.US_ASCII)).number(pack.isTree() ? 1 : 0)
                    .number(pack.lengthBytes()).number(pack.liveBytes());
            if (pack.isTree()) {
                out.fixed(pack.hash());
            }
        }
        if (out.size() > Pack.MAX_BYTES) {
            throw new Limits.ExceededException("the volume is too large: a snapshot cannot list " + packs.size() + " packs");
        }
        return Arrays.copyOf(out.array(), out.size());
    }
}
