package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Libc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Sets and describes extended attributes and ACLs in the kernel's own form. */
public final class TestAttributes {

    private static final List<String> NAMES = List.of("user.a", "user.oc.id", "user.=%3D \n\u00ff", "user." + "n".repeat(250),
            Acl.ACCESS_ATTRIBUTE, Acl.ACCESS_ATTRIBUTE, Acl.DEFAULT_ATTRIBUTE);
    private static final int[] LENGTHS = {0, 1, 40, 600};

    private TestAttributes() {}

    /** The ACLs and the attributes of the namespace user, with their values in hexadecimal. */
    public static Map<String, String> describe(Path path) throws IOException {
        Map<String, String> values = new TreeMap<>();
        try (Descriptor inode = open(path)) {
            for (String name : inode.listAttributes().orElseThrow()) {
                if (name.startsWith("user.") || name.startsWith("system.posix_acl_")) {
                    values.put(name, HexFormat.of().formatHex(inode.readAttribute(name).orElseThrow()));
                }
            }
        }
        return values;
    }

    public static void set(Path path, String name, byte[] value) throws IOException {
        try (Descriptor inode = open(path)) {
            inode.writeAttribute(name, value);
        }
    }

    static void remove(Path path, String name) throws IOException {
        try (Descriptor inode = open(path)) {
            inode.removeAttribute(name);
        }
    }

    public static void removeAll(Path path) throws IOException {
        for (String name : describe(path).keySet()) {
            remove(path, name);
        }
    }

    /** @param ids that a new ACL names, in ascending order */
    static void changeAtRandom(Path path, Random random, long... ids) throws IOException {
        String name = Trees.pick(NAMES, random);
        boolean isDirectory = Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
        if (describe(path).containsKey(name) && random.nextBoolean()) {
            remove(path, name);
        } else if (name.startsWith("user.")) {
            if (isDirectory || Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
                set(path, name, Trees.bytes(random, LENGTHS[random.nextInt(LENGTHS.length)]));
            }
        } else if (isDirectory || (name.equals(Acl.ACCESS_ATTRIBUTE) && !Files.isSymbolicLink(path))) {
            set(path, name, acl(random, ids));
        }
    }

    /** It gives the owner all permissions, and random ones to the rest. Each id is a user and a group. */
    static byte[] acl(Random random, long... ids) {
        ByteBuffer acl = ByteBuffer.allocate(4 + 8 * (4 + 2 * ids.length)).order(ByteOrder.LITTLE_ENDIAN).putInt(2);
        for (int tag = 0x01; tag <= 0x20; tag <<= 1) {
            for (long id : tag == 0x02 || tag == 0x08 ? ids : new long[] {-1}) {
                acl.putShort((short) tag).putShort((short) (tag == 0x01 ? 7 : random.nextInt(8))).putInt((int) id);
            }
        }
        return acl.array();
    }

    /** The URI has the bytes of a path, which its text may lose. */
    private static Descriptor open(Path path) throws IOException {
        Libc.load();
        return Descriptor.PATHS.openPath(Names.unescape(path.toUri().getRawPath().replaceFirst("/$", "")));
    }
}
