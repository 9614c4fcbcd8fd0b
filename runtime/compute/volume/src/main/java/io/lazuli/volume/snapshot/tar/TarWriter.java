package io.lazuli.volume.snapshot.tar;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/** Makes the parts of a pax archive that lie around the contents. */
public final class TarWriter {

    /** So many zeros end an archive. */
    public static final int END_BYTES = 2 * Field.RECORD_BYTES;

    private static final long SECOND_NANOS = 1_000_000_000;

    private TarWriter() {}

    public static byte[] header(TarEntry entry) {
        byte[] header = new byte[Field.RECORD_BYTES];
        ByteArrayOutputStream pax = new ByteArrayOutputStream();
        if (!Field.NAME.put(header, entry.path())) {
            addRecord(pax, "path", entry.path());
        }
        if (!Field.LINK_NAME.put(header, entry.linkTarget())) {
            addRecord(pax, "linkpath", entry.linkTarget());
        }
        if (!Field.SIZE.put(header, entry.lengthBytes())) {
            addRecord(pax, "size", ascii(Long.toString(entry.lengthBytes())));
        }
        if (!Field.MTIME.put(header, entry.mtimeNanos() / SECOND_NANOS) || entry.mtimeNanos() % SECOND_NANOS != 0) {
            addRecord(pax, "mtime", ascii(BigDecimal.valueOf(entry.mtimeNanos(), 9).toPlainString()));
        }
        entry.attributes().forEach((key, value) -> addRecord(pax, key, value.getBytes(StandardCharsets.ISO_8859_1)));
        Field.MODE.put(header, entry.permissions());
        Field.UID.put(header, entry.uid());
        Field.GID.put(header, entry.gid());
        Field.MAGIC.put(header, ascii("ustar"));
        Field.VERSION.put(header, ascii("00"));
        header[Field.TYPE.offset] = (byte) entry.type();
        Field.CHECKSUM.put(header, Field.checksum(header));
        if (pax.size() == 0) {
            return header;
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(header(new TarEntry(ascii("PaxHeader"), 'x', 0644, 0, pax.size(), new byte[0])));
        all.writeBytes(pax.toByteArray());
        all.writeBytes(new byte[paddingBytes(pax.size())]);
        all.writeBytes(header);
        return all.toByteArray();
    }

    /** The zeros that follow a content. */
    public static int paddingBytes(long lengthBytes) {
        return Field.paddingBytes(lengthBytes);
    }

    /** The length of a record counts its own digits. */
    private static void addRecord(ByteArrayOutputStream pax, String key, byte[] value) {
        int rest = key.length() + value.length + " =\n".length();
        int length = rest + Integer.toString(rest + Integer.toString(rest).length()).length();
        pax.writeBytes((length + " " + key + "=").getBytes(StandardCharsets.ISO_8859_1));
        pax.writeBytes(value);
        pax.write('\n');
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
