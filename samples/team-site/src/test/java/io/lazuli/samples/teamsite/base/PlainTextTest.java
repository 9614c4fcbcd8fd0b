package io.lazuli.samples.teamsite.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlainTextTest {

    private static final String TEXT = "Grüße für 5 €";

    @Test
    void theUsualEncodingsAreKnownWithAndWithoutAMark() {
        for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            assertEquals(TEXT, PlainText.decode(TEXT.getBytes(Charset.forName(encoding)), false), encoding);
            assertEquals(TEXT, PlainText.decode(("\uFEFF" + TEXT).getBytes(Charset.forName(encoding)), false), encoding);
        }
        assertEquals(TEXT, PlainText.decode(TEXT.getBytes(Charset.forName("windows-1252")), false));
        assertEquals("Café", PlainText.decode("Café".getBytes(StandardCharsets.ISO_8859_1), false));
    }

    @Test
    void otherAlphabetsNeedNoMarkInUtf16() {
        String text = "Привет, коллеги";
        for (Charset encoding : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(text, PlainText.decode(text.getBytes(encoding), false), encoding.name());
        }
    }

    @Test
    void aCutWithinACharacterDoesNotChangeTheEncoding() {
        byte[] bytes = TEXT.getBytes(StandardCharsets.UTF_8);
        assertEquals("Grüße für 5 ", PlainText.decode(Arrays.copyOf(bytes, bytes.length - 1), true));
    }
}
