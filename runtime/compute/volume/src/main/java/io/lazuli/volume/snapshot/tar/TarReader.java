package io.lazuli.volume.snapshot.tar;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads ustar, pax and GNU archives, and throws {@link IllegalArgumentException} for anything else. Commons Compress would lose
 * pax names that are not UTF-8, and take an archive that is cut between two members for a whole one.
 */
public final class TarReader {

    private static final int MAX_EXTENSION_BYTES = 1 << 20;
    private static final int MAX_EXTENSIONS = 16;
    private static final Set<String> KEYS = Set.of("path", "linkpath", "size", "mtime", "uid", "gid");
    private static final Pattern ATTRIBUTE_KEY = Pattern.compile(
            "SCHILY\\.(xattr\\.user\\..*|(xattr\\.system\\.posix_acl_|acl\\.)(access|default))", Pattern.DOTALL);
    /** Of one entry. They bound the heap; a volume has lower limits. */
    private static final int MAX_RECORDS = 2000;
    private static final int MAX_ATTRIBUTES_BYTES = 1 << 20;
    private static final Pattern RECORD_START = Pattern.compile("(\\d{1,7}) ([^=]+)=");
    private static final Pattern SIZE = Pattern.compile("\\d{1,18}");
    private static final Pattern TIME = Pattern.compile("-?\\d{1,19}(\\.\\d{0,30})?");
    private static final String SPARSE = "the tar archive has sparse entries; make it without --sparse";

    private final InputStream in;
    private final Map<String, String> global = new HashMap<>();
    private int paddingBytes;

    public TarReader(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /** Empty at the end. The content of the entry before must have been read. Only files have one. */
    public Optional<TarEntry> next() throws IOException {
        Map<String, String> extended = new HashMap<>();
        for (int count = 0; count <= MAX_EXTENSIONS; count++) {
            read(paddingBytes);
            byte[] header = read(Field.RECORD_BYTES);
            if (Arrays.equals(header, new byte[Field.RECORD_BYTES])) {
                require(extended.isEmpty() && Arrays.equals(header, read(Field.RECORD_BYTES)));
                return Optional.empty();
            }
            require(Field.CHECKSUM.number(header) == Field.checksum(header));
            switch (header[Field.TYPE.offset]) {
                case 'x' -> parseRecords(readExtension(header), extended);
                case 'g' -> parseGlobal(readExtension(header));
                case 'L' -> extended.put("path", readExtension(header).split("\0", 2)[0]);
                case 'K' -> extended.put("linkpath", readExtension(header).split("\0", 2)[0]);
                case 'V' -> readExtension(header);
                case 'S' -> throw new IllegalArgumentException(SPARSE);
                default -> {
                    global.forEach(extended::putIfAbsent);
                    return Optional.of(entry(header, extended));
                }
            }
        }
        throw new IllegalArgumentException("an entry of the tar archive has more than " + MAX_EXTENSIONS + " extended headers");
    }

    public void readFully(byte[] bytes, int lengthBytes) throws IOException {
        if (in.readNBytes(bytes, 0, lengthBytes) < lengthBytes) {
            throw new IllegalArgumentException("the tar archive ends too early");
        }
    }

    private TarEntry entry(byte[] header, Map<String, String> extended) {
        String prefix = Field.MAGIC.text(header).equals("ustar") ? Field.PREFIX.text(header) : "";
        String path = extended.getOrDefault("path", (prefix.isEmpty() ? "" : prefix + "/") + Field.NAME.text(header));
        String size = extended.getOrDefault("size", Long.toString(Field.SIZE.number(header)));
        String time = extended.getOrDefault("mtime", Long.toString(Field.MTIME.number(header)));
        require(SIZE.matcher(size).matches() && TIME.matcher(time).matches());
        char type = (char) header[Field.TYPE.offset];
        if (type == 0 || type == '7' || type == TarEntry.FILE) {
            type = path.endsWith("/") ? TarEntry.DIRECTORY : TarEntry.FILE;
        }
        long lengthBytes = type == TarEntry.FILE ? Long.parseLong(size) : 0;
        paddingBytes = Field.paddingBytes(lengthBytes);
        long mtimeNanos = new BigDecimal(time).movePointRight(9)
                .min(BigDecimal.valueOf(Long.MAX_VALUE)).max(BigDecimal.valueOf(Long.MIN_VALUE)).longValue();
        return new TarEntry(path.getBytes(StandardCharsets.ISO_8859_1), type, (int) Field.MODE.number(header) & 07777, mtimeNanos,
                lengthBytes, extended.getOrDefault("linkpath", Field.LINK_NAME.text(header))
                        .getBytes(StandardCharsets.ISO_8859_1),
                idOf(header, Field.UID, extended.get("uid")), idOf(header, Field.GID, extended.get("gid")),
                attributesIn(extended));
    }

    private static Map<String, String> attributesIn(Map<String, String> records) {
        Map<String, String> attributes = new HashMap<>(records);
        attributes.keySet().removeAll(KEYS);
        return attributes;
    }

    private static long idOf(byte[] header, Field field, String extended) {
        try {
            return extended == null ? field.number(header) : Long.parseLong(extended);
        } catch (IllegalArgumentException noNumber) {
            return -1;
        }
    }

    private String readExtension(byte[] header) throws IOException {
        long lengthBytes = Field.SIZE.number(header);
        require(lengthBytes >= 0 && lengthBytes <= MAX_EXTENSION_BYTES);
        paddingBytes = Field.paddingBytes(lengthBytes);
        return new String(read((int) lengthBytes), StandardCharsets.ISO_8859_1);
    }

    private void parseGlobal(String text) {
        parseRecords(text, global);
        if (global.containsKey("path") || global.containsKey("linkpath")) {
            throw new IllegalArgumentException("the tar archive has a global header with a path");
        }
        if (!attributesIn(global).isEmpty()) {
            throw new IllegalArgumentException("the tar archive has a global header with extended attributes or ACLs");
        }
    }

    private static void parseRecords(String text, Map<String, String> values) {
        Matcher start = RECORD_START.matcher(text);
        for (int at = 0; at < text.length(); ) {
            require(start.region(at, text.length()).lookingAt());
            at += Integer.parseInt(start.group(1));
            require(at > start.end() && at <= text.length() && text.charAt(at - 1) == '\n');
            if (start.group(2).startsWith("GNU.sparse.")) {
                throw new IllegalArgumentException(SPARSE);
            }
            if (KEYS.contains(start.group(2)) || ATTRIBUTE_KEY.matcher(start.group(2)).matches()) {
                values.put(start.group(2), text.substring(start.end(), at - 1));
                requireFewAttributes(values.size() <= MAX_RECORDS);
            }
        }
        requireFewAttributes(attributesIn(values).entrySet().stream()
                .mapToInt(each -> each.getKey().length() + each.getValue().length()).sum() <= MAX_ATTRIBUTES_BYTES);
    }

    private static void requireFewAttributes(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("an entry of the tar archive has more extended attributes than a volume can hold");
        }
    }

    private byte[] read(int lengthBytes) throws IOException {
        byte[] bytes = new byte[lengthBytes];
        readFully(bytes, lengthBytes);
        return bytes;
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("this is no tar archive, or it is damaged");
        }
    }
}
