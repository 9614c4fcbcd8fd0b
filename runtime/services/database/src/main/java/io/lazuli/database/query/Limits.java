package io.lazuli.database.query;

import io.lazuli.api.database.QueryApi.CutOff;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;

/**
 * How far one query may go.
 *
 * @param bytes of all rows, as their {@link RowSink} counts them
 */
record Limits(Duration time, int rows, long bytes, long rowBytes) {

    Limits withRows(int fewer) {
        return new Limits(time, Math.min(rows, fewer), bytes, rowBytes);
    }

    Limits withBytes(long fewer) {
        return new Limits(time, rows, Math.min(bytes, fewer), rowBytes);
    }

    static CutOff byRows(int kept) {
        return cutOff("rows", kept, "it has more");
    }

    /** @param leftBytes of {@link #bytes} */
    CutOff byBytes(int kept, long leftBytes) {
        return cutOff("bytes", kept, leftBytes > rowBytes ? "the next row has more than " + count(rowBytes) + " bytes"
                : "it has more than " + count(bytes) + " bytes");
    }

    CutOff byTime(int kept) {
        return cutOff("time", kept, tooLong());
    }

    String tooLong() {
        return "the query has taken more than "
                + BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    }

    private static CutOff cutOff(String reason, int kept, String cause) {
        return new CutOff(
                reason, "The result is cut off after " + count(kept) + (kept == 1 ? " row: " : " rows: ") + cause + ".");
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
