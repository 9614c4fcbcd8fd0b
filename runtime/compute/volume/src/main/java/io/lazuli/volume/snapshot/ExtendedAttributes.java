package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Modes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ACLs of an inode and its attributes of the namespace {@code user}. It holds only their stored form, which is small, and
 * the same for equal attributes. Immutable.
 */
final class ExtendedAttributes {

    /**
     * The parsed form. The ACLs have stored ids.
     *
     * @param accessAcl the permissions that it shares with the mode are not stored, and are zero after {@link #parse}
     * @param user by whole names, in which each character stands for one byte
     */
    record Content(Acl accessAcl, Acl defaultAcl, SortedMap<String, byte[]> user) {

        boolean isEmpty() {
            return !accessAcl.hasMask() && defaultAcl.isEmpty() && user.isEmpty();
        }

        /** Whether Linux lets an inode of this type have them. */
        boolean fits(int type) {
            return type == Modes.DIRECTORY || (defaultAcl.isEmpty()
                    && (type == Modes.FILE || (user.isEmpty() && (type == Modes.PIPE || !accessAcl.hasMask()))));
        }
    }

    static final ExtendedAttributes NONE = new ExtendedAttributes(new byte[0]);

    private final byte[] bytes;

    private ExtendedAttributes(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The names must be valid. */
    static ExtendedAttributes of(Content content) throws Limits.ExceededException {
        if (content.isEmpty()) {
            return NONE;
        }
        Acl access = content.accessAcl.hasMask() ? content.accessAcl.withMode(0) : Acl.NONE;
        Encoder out = new Encoder();
        access.encode(out);
        content.defaultAcl.encode(out);
        for (Map.Entry<String, byte[]> each : content.user.entrySet()) {
            out.bytes(each.getKey().substring(Descriptor.USER_NAMESPACE.length()).getBytes(StandardCharsets.ISO_8859_1))
                    .bytes(each.getValue());
        }
        Limits.checkAttributes(content.user.size(), out.size());
        return new ExtendedAttributes(Arrays.copyOf(out.array(), out.size()));
    }

    /** Takes over what {@link #storedForm} has given. */
    static ExtendedAttributes ofStoredForm(byte[] bytes) {
        return new ExtendedAttributes(bytes);
    }

    static boolean isValidUserName(String name) {
        return name.startsWith(Descriptor.USER_NAMESPACE) && name.length() > Descriptor.USER_NAMESPACE.length()
                && name.length() <= Limits.MAX_NAME_BYTES && name.indexOf('\0') < 0;
    }

    /** @param type of the inode */
    static ExtendedAttributes decode(Decoder in, int type) throws SnapshotDamagedException {
        ExtendedAttributes decoded = new ExtendedAttributes(in.bytes(Limits.MAX_ATTRIBUTES_BYTES));
        Content content = decoded.parse();
        Decoder.require(!content.isEmpty() && content.fits(type), "an entry has attributes that it cannot have");
        return decoded;
    }

    void encode(Encoder out) {
        out.bytes(bytes);
    }

    Content parse() throws SnapshotDamagedException {
        SortedMap<String, byte[]> user = new TreeMap<>();
        if (isEmpty()) {
            return new Content(Acl.NONE, Acl.NONE, user);
        }
        Decoder in = new Decoder(bytes);
        Content content = new Content(Acl.decode(in), Acl.decode(in), user);
        Decoder.require(content.accessAcl.isEmpty() || content.accessAcl.hasMask(), "an ACL has no mask");
        while (in.hasMore()) {
            String name = Descriptor.USER_NAMESPACE + new String(in.bytes(Limits.MAX_NAME_BYTES), StandardCharsets.ISO_8859_1);
            Decoder.require(isValidUserName(name) && user.size() < Limits.MAX_ATTRIBUTES
                    && (user.isEmpty() || user.lastKey().compareTo(name) < 0), "an attribute is not valid or out of order");
            user.put(name, in.bytes(Descriptor.MAX_ATTRIBUTE_VALUE_BYTES));
        }
        return content;
    }

    boolean hasImageIds() throws SnapshotDamagedException {
        if (isEmpty()) {
            return false;
        }
        Decoder in = new Decoder(bytes);
        Acl accessAcl = Acl.decode(in);
        Acl defaultAcl = Acl.decode(in);
        return accessAcl.hasImageIds() || defaultAcl.hasImageIds();
    }

    boolean hasDefaultAcl() throws SnapshotDamagedException {
        return !isEmpty() && !parse().defaultAcl.isEmpty();
    }

    boolean isEmpty() {
        return bytes.length == 0;
    }

    /** It must not be changed. */
    byte[] storedForm() {
        return bytes;
    }

    int storedBytes() {
        return bytes.length;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof ExtendedAttributes other && Arrays.equals(bytes, other.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
