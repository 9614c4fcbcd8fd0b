package io.lazuli.kernel.config;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigException;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextEncodingTest {

    @TempDir
    private Path directory;

    @Test
    void aTextIsTheSameInEveryEncodingWithAndWithoutAMark() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 500; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(2, '\t', 0x7F).forEach(text::appendCodePoint);
            random.ints(random.nextInt(20), 1, 0x20000).filter(Character::isLetter).forEach(text::appendCodePoint);
            for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
                for (String mark : List.of("", "\uFEFF")) {
                    assertEquals(text.toString(),
                            TextEncoding.decode((mark + text).getBytes(Charset.forName(encoding))), encoding);
                }
            }
        }
        assertEquals("", TextEncoding.decode(new byte[0]));
    }

    @Test
    void aConfigurationInUtf16IsReadWithWhatItIncludes() throws IOException {
        Files.writeString(directory.resolve("more.conf"), "b = 2");
        Path file = Files.writeString(directory.resolve("node.conf"), "a = grün\r\ninclude \"more.conf\"\r\n", UTF_16);
        assertEquals(Map.of("a", "grün", "b", 2), ConfigFile.parse(file).root().unwrapped());
    }

    @Test
    void theEncodingOfAnIncludedFileIsNamed() throws IOException {
        Files.writeString(directory.resolve("more.conf"), "b {\r\n c = 2\r\n}\r\n", UTF_16);
        Path file = Files.writeString(directory.resolve("node.conf"), "include \"more.conf\"");
        String message = assertThrows(ConfigException.class, () -> ConfigFile.parse(file)).getMessage();
        assertTrue(message.endsWith("more.conf is in UTF-16BE; save it as UTF-8"), message);
    }
}
