package io.lazuli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitTableTest {

    @ParameterizedTest
    @CsvSource({"SECONDS, 12, true", "SECONDS, 10.5, false", "SECONDS, 8, false", "CORES, 12, true", "TIME_RATIO, 12, true",
        "PER_SECOND, 8, true", "PER_SECOND, 9.5, false", "PER_SECOND, 12, false", "RATE_RATIO, 8, true"})
    void longerTimesAndLowerRatesAreMarkedBeyondTheNoise(WaitFigure.Unit unit, double value, boolean marked) {
        WaitTable table = new WaitTable(true);
        table.add(List.of(new WaitFigure("row", value, unit)), List.of(new WaitFigure("row", 10, unit)));
        assertEquals(marked, table.toString().contains("slower"), table.toString());
    }

    @Test
    void rowsHaveTheirMediansAndTellWhatIsMissing() {
        WaitTable table = new WaitTable(true);
        table.add(List.of(time("up", 9), time("new", 5), time("up", 1), time("up", 2)), List.of(time("up", 3), time("up", 5)));
        table.addFailure("sync");
        assertEquals("""
                | What | Figure | Beside | Ratio |
                |---|---|---|---|
                | up | 2.00 s | 4.00 s | 0.50 |
                | new | 5.00 s | n/a | n/a |
                | sync | **failed** | n/a | n/a |""", table.toString());
    }

    private static WaitFigure time(String row, long seconds) {
        return WaitFigure.time(row, Duration.ofSeconds(seconds));
    }
}
