package io.lazuli.cli.deployment;

import static io.lazuli.testsupport.HostileText.repeat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.testsupport.HostileText;
import io.lazuli.testsupport.SmallHeap;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostileFilesTest {

    @Test
    void noFileFillsASmallHeapOrTheStack(@TempDir Path directory) throws IOException, InterruptedException {
        SmallHeap.check(Properties.class, 64, TestSeed.get(), directory);
    }

    /** They run in the small heap. */
    public static final class Properties {

        private Properties() {}

        public static void theNameInAServiceConf(Random random, Path directory) throws IOException {
            Files.writeString(directory.resolve("service.conf"),
                    "name = a\nk0 = xxxxxxxxxxxxxxxx\n" + repeat("k<n> = ${k<p>}${k<p>}\n", 27 + random.nextInt(99)));
            String message = assertThrows(CliException.class, () -> ProjectName.ofDeployment(directory)).getMessage();
            assertTrue(message.contains("expands to more than"), message);
        }

        public static void envFiles(Random random, Path directory) {
            String doubling = "K0=x\n" + repeat("K<n>=${K<p>}${K<p>}\n", 30 + random.nextInt(99));
            assertThrows(CliException.class, () -> EnvFile.parse("file", doubling.getBytes(UTF_8)));
            for (int round = 0; round < 15; round++) {
                String text = "K0=" + "x".repeat(999) + "\nA=" + HostileText.of(random, 250_000, "\nK<n>=${K<p>}${K<p>}", "${K0}",
                        "\nK<n>=${K<p>}.", "${N:-", " ", "\"", "\\", "\n", " #");
                try {
                    assertTrue(EnvFile.parse("file", text.getBytes(UTF_8)).values().stream().mapToInt(String::length).sum()
                            <= EnvFile.MAX_CHARS + EnvFile.MAX_BYTES);
                } catch (CliException refused) {
                    assertTrue(refused.getMessage().contains("file"), refused.getMessage());
                }
            }
        }
    }
}
