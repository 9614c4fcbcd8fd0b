package io.lazuli.database.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableOfContentsTest {

    private static final String DUMPED = "GRANT ALL ON t TO a;\nSET SESSION AUTHORIZATION \"ü\";\nRESET SESSION AUTHORIZATION;\n";
    private static final String LOADED =
            "GRANT ALL ON t TO a;\nSET ROLE                  \"ü\";\nRESET ROLE                 ;\n";

    private final Random random = new Random(TestSeed.get());

    @ParameterizedTest
    @ValueSource(ints = {14, 15, 16, 17})
    void onlyGrantsOfAKnownFormatChangeHoweverTheArchiveIsCut(int minorVersion) {
        for (int round = 0; round < 100; round++) {
            assertArrayEquals(archive(minorVersion, minorVersion < 17 ? LOADED : DUMPED), passed(archive(minorVersion, DUMPED)));
        }
    }

    @Test
    void damagedOrShortArchiveKeepsItsLength() {
        for (int round = 0; round < 2_000; round++) {
            byte[] whole = archive(14, DUMPED);
            byte[] damaged = Arrays.copyOf(whole, 1 + random.nextInt(whole.length));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            assertEquals(damaged.length, passed(damaged).length);
        }
    }

    @Test
    void onlyAnEntryOfThatKindNamesAnExtension() {
        TableOfContents contents = new TableOfContents();
        contents.rewrite(archive(14, DUMPED));
        assertEquals(List.of("extension"), contents.extensions());
    }

    private byte[] passed(byte[] archive) {
        TableOfContents contents = new TableOfContents();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int from = 0, to; from < archive.length; from = to) {
            to = Math.min(archive.length, from + 1 + random.nextInt(200));
            out.writeBytes(contents.rewrite(Arrays.copyOfRange(archive, from, to)));
        }
        out.writeBytes(contents.rest());
        return out.toByteArray();
    }

    /** An extension, the grants, and data that look like an entry. */
    private static byte[] archive(int minorVersion, String grants) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[] {'P', 'G', 'D', 'M', 'P', 1, (byte) minorVersion, 0, 4, 8, 1});
        out.writeBytes(new byte[minorVersion < 15 ? 5 : 1]);
        write(out, 1, 2, 3, 4, 5, 6, 0, "shop", "15.4", "15.4", 2);
        for (String kind : new String[] {"EXTENSION", "ACL", "ACL"}) {
            boolean isSecond = kind.equals("ACL") && !out.toString(StandardCharsets.ISO_8859_1).contains("ACL");
            write(out, 7, 0, "0", "0", kind.toLowerCase(Locale.ROOT), kind, 1, isSecond ? grants : DUMPED);
            write(out, "", -1, "public", -1, -1);
            if (minorVersion >= 16) {
                write(out, 0);
            }
            write(out, "owner", "false", "3", "4", -1);
            out.writeBytes(new byte[9]);
        }
        return out.toByteArray();
    }

    private static void write(ByteArrayOutputStream out, Object... values) {
        for (Object value : values) {
            byte[] text = value instanceof String string ? string.getBytes(StandardCharsets.UTF_8) : new byte[0];
            int number = value instanceof Integer integer ? integer : text.length;
            out.writeBytes(ByteBuffer.allocate(5).order(ByteOrder.LITTLE_ENDIAN).put((byte) (number < 0 ? 1 : 0))
                    .putInt(Math.abs(number)).array());
            out.writeBytes(text);
        }
    }
}
