package io.lazuli.database.backup;

import io.lazuli.api.Name;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the start of an archive of {@code pg_dump} as it passes, entry by entry, so that no name or row can pose as one.
 *
 * <p>For a grant that a role has passed on, the archive becomes that role by {@code SET SESSION AUTHORIZATION}, which only a
 * superuser may use. This puts {@code SET ROLE} in its place, which has the same effect for the loader. No length changes.
 */
final class TableOfContents {

    private static final Logger LOG = LoggerFactory.getLogger(TableOfContents.class);
    private static final Pattern AUTHORIZATION = Pattern.compile("(?m)^((?:RE)?SET) SESSION AUTHORIZATION");
    private static final String AS_ROLE = "$1 ROLE" + " ".repeat("SESSION AUTHORIZATION".length() - "ROLE".length());
    /** Of the format. PostgreSQL 15 writes 1.14, 16 writes 1.15, and 17 and 18 write 1.16. */
    private static final int FIRST_MINOR = 14;
    private static final int WITH_ALGORITHM = 15;
    private static final int WITH_RELATION_KIND = 16;
    private static final int MAX_ENTRY_BYTES = 64 << 20;
    private static final int MAX_EXTENSIONS = 200;
    private static final int FIELDS_OF_A_DATE = 7;

    private final Set<String> extensions = new TreeSet<>();
    private byte[] pending = new byte[0];
    private int minorVersion;
    private int offsetBytes;
    /** It is -1 before the header. At 0 all bytes pass as they are. */
    private int entriesLeft = -1;

    /** Returns what can pass now. An entry that is not whole waits for the next bytes. */
    byte[] rewrite(byte[] bytes) {
        if (entriesLeft == 0) {
            return bytes;
        }
        ByteBuffer all = ByteBuffer.allocate(pending.length + bytes.length).put(pending).put(bytes).flip()
                .order(ByteOrder.LITTLE_ENDIAN);
        int whole = 0;
        try {
            while (entriesLeft != 0) {
                entriesLeft = entriesLeft < 0 ? readHeader(all) : readEntry(all);
                whole = all.position();
            }
        } catch (BufferUnderflowException cut) {
            if (all.limit() - whole > MAX_ENTRY_BYTES) {
                LOG.info("an entry of a dump is too large to be read, so its later grants stay as they are");
                entriesLeft = 0;
            }
        }
        whole = entriesLeft == 0 ? all.limit() : whole;
        pending = Arrays.copyOfRange(all.array(), whole, all.limit());
        return Arrays.copyOf(all.array(), whole);
    }

    /** The names of those that the entries so far create. */
    List<String> extensions() {
        return List.copyOf(extensions);
    }

    /** What is left of an archive that ends within its table of contents. */
    byte[] rest() {
        return pending.clone();
    }

    /** Returns the number of entries, or 0 for a format that is not known. */
    private int readHeader(ByteBuffer bytes) {
        boolean known = text(bytes, "PGDMP".length()).equals("PGDMP") && bytes.get() == 1;
        minorVersion = bytes.get();
        bytes.get();
        if (!known || minorVersion < FIRST_MINOR || minorVersion > WITH_RELATION_KIND || bytes.get() != Integer.BYTES) {
            LOG.info("a dump has a format that is not known, so its grants stay as they are");
            return 0;
        }
        offsetBytes = Byte.toUnsignedInt(bytes.get());
        // The format, and the compression.
        text(bytes, 1 + (minorVersion < WITH_ALGORITHM ? 1 + Integer.BYTES : 1));
        skip(FIELDS_OF_A_DATE, () -> integer(bytes));
        // The database, and the versions of its server and of the program.
        skip(3, () -> string(bytes));
        return Math.max(0, integer(bytes));
    }

    /** Returns the number of entries after it. */
    private int readEntry(ByteBuffer bytes) {
        // Its id, whether it has data, and two object ids.
        skip(2, () -> integer(bytes));
        skip(2, () -> string(bytes));
        String name = string(bytes);
        String kind = string(bytes);
        if ("EXTENSION".equals(kind) && name != null && name.matches(Name.EXTENSION.pattern())
                && extensions.size() < MAX_EXTENSIONS) {
            extensions.add(name);
        }
        integer(bytes);
        String statements = string(bytes);
        if ("ACL".equals(kind) && statements != null) {
            bytes.put(bytes.position() - statements.length(),
                    AUTHORIZATION.matcher(statements).replaceAll(AS_ROLE).getBytes(StandardCharsets.ISO_8859_1));
        }
        // The statements that drop and copy it, its schema, tablespace and access method.
        skip(5, () -> string(bytes));
        skip(minorVersion < WITH_RELATION_KIND ? 0 : 1, () -> integer(bytes));
        // Its owner, an unused flag, what it depends on, and where its data are.
        skip(2, () -> string(bytes));
        for (String dependency = ""; dependency != null; ) {
            dependency = string(bytes);
        }
        text(bytes, 1 + offsetBytes);
        return entriesLeft - 1;
    }

    private static void skip(int count, Runnable read) {
        for (int done = 0; done < count; done++) {
            read.run();
        }
    }

    private static int integer(ByteBuffer bytes) {
        return bytes.get() == 0 ? bytes.getInt() : -bytes.getInt();
    }

    /** It has one character for each byte, and is null for a negative length. */
    private static String string(ByteBuffer bytes) {
        int length = integer(bytes);
        return length < 0 ? null : text(bytes, length);
    }

    private static String text(ByteBuffer bytes, int length) {
        if (length > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        bytes.position(bytes.position() + length);
        return StandardCharsets.ISO_8859_1.decode(bytes.slice(bytes.position() - length, length)).toString();
    }
}
