package io.lazuli.kernel.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFilesTest {

    @TempDir
    private Path data;

    @Test
    void pagesFromAnyOffsetGiveEveryLaterLineWhole() throws IOException {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 20; round++) {
            StringBuilder log = new StringBuilder();
            StringBuilder expected = new StringBuilder();
            int offset = round == 0 ? 0 : random.nextInt(2 * LogFiles.PAGE_BYTES);
            while (log.length() < 4 * LogFiles.PAGE_BYTES) {
                int length = random.nextInt(random.nextInt(50) == 0 ? LogFiles.PAGE_BYTES - 30 : 2_000);
                String line = log.length() + "x".repeat(length) + "\n";
                expected.append(log.length() >= offset ? line : "");
                log.append(line);
            }
            assertTrue(expected.toString().equals(readFrom(write(log.toString()), offset)), "round " + round);
        }
    }

    @Test
    void aLineThatFitsNoPageIsLeftOut() throws IOException {
        assertEquals("a\n[a very long line is left out]\nü",
                readFrom(write("a\n" + "x".repeat(3 * LogFiles.PAGE_BYTES) + "\nü"), 0));
    }

    @Test
    void aLogIsFollowedThroughARotationAndNoOtherFileIsRead() throws IOException {
        String id = write("before\n");
        Files.move(data.resolve("log/node.log"), data.resolve("log/node.1.log"));
        Files.writeString(data.resolve("log/node.log"), "after\n");
        Files.writeString(data.resolve("node.conf"), "secret\n");
        assertEquals("before\n", readFrom(id, 0));
        assertThrows(IOException.class, () -> readFrom("../node.conf", 0));
    }

    private String write(String text) throws IOException {
        Files.writeString(Files.createDirectories(data.resolve("log")).resolve("node.log"), text);
        return new LogFiles(data, data).list().getFirst().id();
    }

    private String readFrom(String id, long offset) throws IOException {
        StringBuilder text = new StringBuilder();
        LogFiles.Page page = new LogFiles.Page("", id, offset, false);
        while (!page.last()) {
            page = new LogFiles(data, data).read(id, page.nextOffset());
            text.append(page.text());
        }
        return text.toString();
    }
}
