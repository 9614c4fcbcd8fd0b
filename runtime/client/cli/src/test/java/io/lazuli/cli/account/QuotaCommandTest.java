package io.lazuli.cli.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class QuotaCommandTest {

    @Test
    void sizesHaveDecimalAndBinaryUnitsInAnyCase() {
        long seed = TestSeed.get();
        Map<String, Long> units = Map.of("", 1L, "B", 1L, "kb", 1_000L, " MiB", 1L << 20, "G", 1_000_000_000L, "Ti", 1L << 40);
        new Random(seed).longs(100, 1, 1_000_000).forEach(
                count -> units.forEach((unit, bytes) -> assertEquals(count * bytes, QuotaCommand.parseBytes(count + unit))));
        assertEquals(1_536, QuotaCommand.parseBytes("1.5KiB"));
        assertEquals(1_500_000_000, QuotaCommand.parseBytes("1,5G"));
    }

    @Test
    void whatIsNoSizeIsRefused() {
        for (String text : List.of("", "0", "0.1", "-5", "1,500GB", "GB", "5 apples", "9000PiB")) {
            assertThrows(CliException.class, () -> QuotaCommand.parseBytes(text), text);
        }
    }
}
