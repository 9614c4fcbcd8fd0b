package io.lazuli.samples.guestbook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SignatureTest {

    private static final String VALID = "id=12345678&name=Ada&";

    @Test
    void textsKeepMarkupAndUnicodeButNoControlCharacters() {
        assertEquals("<b>李</b> 👩‍🔬\nשלום x", with("message", " <b>李</b> 👩‍🔬\r\nשלום\0x\n").message());
        assertEquals("Ada L.", with("name", "Ada\nL.").name());
        String longest = "🙂".repeat(Signature.MAX_NAME_CHARS);
        assertEquals(longest, with("name", longest).name());
    }

    @Test
    void theLargestPictureIsTakenInEitherAlphabet() {
        byte[] jpeg = Arrays.copyOf(new byte[] {-1, (byte) 0xd8, -1, -5}, Picture.MAX_BYTES);
        for (Base64.Encoder encoder : List.of(Base64.getUrlEncoder().withoutPadding(), Base64.getMimeEncoder())) {
            assertArrayEquals(jpeg, with("picture", encoder.encodeToString(jpeg)).picture().orElseThrow().content());
        }
    }

    @Test
    void aRefusalNamesItsField() {
        assertRefused(400, "id", "../12345678");
        assertRefused(400, "name", "\ufeff\u00a0 ");
        assertRefused(400, "name", "x".repeat(Signature.MAX_NAME_CHARS + 1));
        assertRefused(400, "message", "x".repeat(Signature.MAX_MESSAGE_CHARS + 1));
        assertRefused(400, "picture", "?");
        assertRefused(413, "picture", Base64.getEncoder().encodeToString(new byte[Picture.MAX_BYTES + 1]));
        assertRefused(415, "picture", Base64.getEncoder().encodeToString("<svg/>".getBytes(UTF_8)));
    }

    @Test
    void anyTextSurvivesAFormAndAnyFormIsReadOrRefused() {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of("&", "=", "%", "%0", "%ff", "+", "-", "a", "🙂", "\r", "&name=", "&picture=", "R0lG");
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(random.nextInt(12), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            assertEquals(text, Form.parse("x=" + URLEncoder.encode(text, UTF_8)).get("x"));
            try {
                assertTrue(Signature.of(Form.parse(VALID + text)).name().matches("\\P{Cc}+"), text);
            } catch (Refusal e) {
                assertEquals(4, e.status() / 100, text);
            }
        }
    }

    private static void assertRefused(int status, String field, String value) {
        Refusal refusal = assertThrows(Refusal.class, () -> with(field, value));
        assertEquals(status, refusal.status());
        assertTrue(refusal.getMessage().contains(field), refusal.getMessage());
    }

    private static Signature with(String field, String value) {
        return Signature.of(Form.parse(VALID + field + "=" + URLEncoder.encode(value, UTF_8)));
    }
}
