package io.lazuli.cli.secret;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.secret.SecretApi;
import io.lazuli.cli.terminal.CliException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SecretInputTest {

    private static final String MARK = Character.toString(0xFEFF);

    private static void assertRefused(String cause, byte[] bytes) {
        String message = assertThrows(CliException.class, () -> SecretInput.valueOf(bytes, false)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void oneLineLosesItsEndAndSeveralStayWhole() {
        assertEquals(" p w ", SecretInput.valueOf((MARK + " p w \n\n").getBytes(UTF_8), false));
        assertEquals("pü", SecretInput.valueOf((MARK + "pü\r\n").getBytes(UTF_16LE), false));
        assertEquals("pw\n", SecretInput.valueOf("pw\n".getBytes(UTF_8), true));
        assertEquals("-----BEGIN\nabc\n", SecretInput.valueOf("-----BEGIN\nabc\n".getBytes(UTF_8), false));
    }

    @Test
    void aValueComesFromAPipe() {
        InputStream before = System.in;
        try {
            System.setIn(new ByteArrayInputStream("pü\r\n".getBytes(UTF_8)));
            assertEquals("pü", SecretInput.read(null, "db", false));
            System.setIn(new ByteArrayInputStream("a\nb\n".getBytes(UTF_8)));
            assertEquals("a\nb\n", SecretInput.read(Path.of("-"), "db", false));
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void whatNoSettingCanCarryIsRefused() {
        assertRefused("empty", "\n".getBytes(UTF_8));
        assertRefused("base64", new byte[] {'a', (byte) 0xC3, 'b'});
        assertRefused("NUL", "abcd\0".getBytes(UTF_8));
        assertRefused("at most", "ü".repeat(SecretApi.MAX_VALUE_BYTES / 2 + 1).getBytes(UTF_8));
    }
}
