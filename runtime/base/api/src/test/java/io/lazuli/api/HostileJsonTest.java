package io.lazuli.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.HostileText;
import io.lazuli.testsupport.SmallHeap;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostileJsonTest {

    @Test
    void noBodyFillsASmallHeapOrTheStack(@TempDir Path directory) throws IOException, InterruptedException {
        SmallHeap.check(Properties.class, 64, TestSeed.get(), directory);
    }

    /** They run in the small heap. */
    public static final class Properties {

        /** The largest body that any request may have by default. */
        private static final int BODY_CHARS = 1 << 20;

        private Properties() {}

        private static boolean isRead(String items) {
            return RequestReader.object(("{\"a\":[" + items + "0]}").getBytes(UTF_8)).has("a");
        }

        public static void deepAndLongValuesAreRefused(Random random, Path directory) {
            int depth = 1_000 + random.nextInt(100_000);
            for (String items : List.of("[".repeat(depth) + "]".repeat(depth) + ",", "9".repeat(depth))) {
                assertEquals(400, assertThrows(ApiException.class, () -> isRead(items)).status());
            }
        }

        public static void longRunsAreReadOrRefused(Random random, Path directory) {
            for (int round = 0; round < 20; round++) {
                try {
                    assertTrue(isRead(HostileText.of(random, BODY_CHARS, "{},", "[],", "\"\",", "1e999999999,", "{\"k<n>\":1},",
                            "[", "{\"a\":", "/**/", "\"", "9")));
                } catch (ApiException refused) {
                    assertEquals(400, refused.status());
                }
            }
        }
    }
}
