package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.Acl.Tag;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.tar.TarEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates between {@link ExtendedAttributes} and the pax records of GNU tar's {@code --xattrs} and {@code --acls}. The ids in
 * a tar are those of the image, and the node's user appears as root, as among the owners. Other ids of the machine are written
 * as they are, but never read: an upload must not give rights to the machine's users.
 */
final class TarAttributes {

    private static final String XATTR = "SCHILY.xattr.";
    private static final String ACCESS_ACL = "SCHILY.acl.access";
    private static final String DEFAULT_ACL = "SCHILY.acl.default";
    /** The tag, the name, the permissions, and the id that star and bsdtar add. */
    private static final Pattern ACL_ENTRY =
            Pattern.compile("(u|user|g|group|m|mask|o|other):([^:]*):([r-])([w-])([x-])(?::(\\d{1,10}))?\\s*(?:#.*)?");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");

    private TarAttributes() {}

    static Map<String, String> recordsOf(StoredEntry entry) throws SnapshotDamagedException {
        ExtendedAttributes.Content content = entry.attributes().parse();
        Map<String, String> records = new TreeMap<>();
        content.user().forEach((name, value) -> records.put(XATTR + name.replace("%", "%25").replace("=", "%3D"),
                new String(value, StandardCharsets.ISO_8859_1)));
        if (!content.accessAcl().isEmpty()) {
            records.put(ACCESS_ACL, textOf(content.accessAcl().withMode(entry.mode())));
        }
        if (!content.defaultAcl().isEmpty()) {
            records.put(DEFAULT_ACL, textOf(content.defaultAcl()));
        }
        return records;
    }

    /**
     * @param hasImageIds whether the archive's ids are those of an image
     * @throws IllegalArgumentException with a reason that follows the entry's path
     */
    static ExtendedAttributes.Content parse(TarEntry entry, boolean hasImageIds) {
        SortedMap<String, byte[]> user = new TreeMap<>();
        entry.attributes().forEach((key, value) -> {
            if (key.startsWith(XATTR + Descriptor.USER_NAMESPACE)) {
                String name = key.substring(XATTR.length()).replace("%3D", "=").replace("%25", "%");
                if (!ExtendedAttributes.isValidUserName(name) || value.length() > Descriptor.MAX_ATTRIBUTE_VALUE_BYTES) {
                    throw new IllegalArgumentException("has an extended attribute whose name or size Linux does not allow");
                }
                user.put(name, value.getBytes(StandardCharsets.ISO_8859_1));
            }
        });
        LongUnaryOperator stored = id -> storedId(id, hasImageIds);
        return new ExtendedAttributes.Content(aclOf(entry, Acl.ACCESS_ATTRIBUTE, ACCESS_ACL).mapIds(stored, stored),
                aclOf(entry, Acl.DEFAULT_ATTRIBUTE, DEFAULT_ACL).mapIds(stored, stored), user);
    }

    /** The attribute is preferred, because it always has numbers. */
    private static Acl aclOf(TarEntry entry, String attribute, String textKey) {
        String value = entry.attributes().get(XATTR + attribute);
        if (value != null) {
            return Acl.ofAttribute(value.getBytes(StandardCharsets.ISO_8859_1));
        }
        List<Acl.Entry> entries = new ArrayList<>();
        // What follows the last entry that an ACL can have stays one line, which is not valid.
        for (String line : entry.attributes().getOrDefault(textKey, "").split("[,\n]", Acl.MAX_ENTRIES + 1)) {
            if (!line.isBlank()) {
                entries.add(parseEntry(line.strip()));
            }
        }
        return new Acl(entries);
    }

    private static Acl.Entry parseEntry(String text) {
        Matcher fields = ACL_ENTRY.matcher(text);
        if (!fields.matches()) {
            throw Acl.invalid();
        }
        String name = fields.group(2);
        Tag tag = switch (text.charAt(0)) {
            case 'u' -> name.isEmpty() ? Tag.OWNER : Tag.USER;
            case 'g' -> name.isEmpty() ? Tag.OWNING_GROUP : Tag.GROUP;
            case 'm' -> Tag.MASK;
            default -> Tag.OTHER;
        };
        int permissions = (fields.group(3).equals("r") ? 4 : 0) | (fields.group(4).equals("w") ? 2 : 0)
                | (fields.group(5).equals("x") ? 1 : 0);
        String id = fields.group(6) != null ? fields.group(6) : !tag.hasId() || name.equals("root") ? "0" : name;
        if (!NUMBER.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "has an ACL that names a user or group without its number; make the archive with 'tar --xattrs'");
        }
        return new Acl.Entry(tag, permissions, Long.parseLong(id));
    }

    private static String textOf(Acl acl) {
        StringBuilder text = new StringBuilder();
        for (Acl.Entry entry : acl.entries()) {
            String tag = switch (entry.tag()) {
                case OWNER, USER -> "user";
                case OWNING_GROUP, GROUP -> "group";
                case MASK -> "mask";
                case OTHER -> "other";
            };
            text.append(tag).append(':').append(entry.tag().hasId() ? Long.toString(archiveId(entry.id())) : "").append(':')
                    .append((entry.permissions() & 4) != 0 ? 'r' : '-').append((entry.permissions() & 2) != 0 ? 'w' : '-')
                    .append((entry.permissions() & 1) != 0 ? 'x' : '-').append('\n');
        }
        return text.toString();
    }

    private static long archiveId(long storedId) {
        return storedId >= Acl.FIRST_MACHINE_ID ? storedId - Acl.FIRST_MACHINE_ID : Math.max(0, storedId - 1);
    }

    private static long storedId(long archiveId, boolean hasImageIds) {
        if (hasImageIds && archiveId < Owner.MAX_ID) {
            return archiveId + 1;
        }
        if (archiveId != 0) {
            throw new IllegalArgumentException("has an ACL with the id " + archiveId + ", which the volume does not have; let its"
                    + " image start once, or leave out ACLs with 'tar --no-acls --xattrs-include=user.*'");
        }
        return 0;
    }
}
