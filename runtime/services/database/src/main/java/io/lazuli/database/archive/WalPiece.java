package io.lazuli.database.archive;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Bytes of WAL within one segment, as the name of their blob tells them. This is a stored form.
 *
 * @param timeline of the primary that has stored it
 * @param untilMillis if it is not 0, the piece ends with a record, and all that was acknowledged by then is before its end
 * @param skewMillis how far the clock of the server was ahead of the cloud's then
 */
record WalPiece(String stretch, long startLsn, int timeline, long endLsn, long untilMillis, long skewMillis) {

    private static final Pattern NAME =
            Pattern.compile("wal/(\\w+)/(\\p{XDigit}{16})_(\\d{1,9})_(\\p{XDigit}{16})_(\\d{1,18})_(-?\\d{1,18})");

    /** Of the blobs of a WAL range, which sort by their starts. */
    static String prefix(String stretch) {
        return "wal/" + stretch + "/";
    }

    /** No blob of a piece that begins at this LSN or later sorts before it. */
    static String firstName(String stretch, long lsn) {
        return prefix(stretch) + HexFormat.of().toHexDigits(lsn);
    }

    static Optional<WalPiece> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return !parts.matches() ? Optional.empty() : Optional.of(new WalPiece(parts.group(1),
                HexFormat.fromHexDigitsToLong(parts.group(2)), Integer.parseInt(parts.group(3)),
                HexFormat.fromHexDigitsToLong(parts.group(4)), Long.parseLong(parts.group(5)), Long.parseLong(parts.group(6))));
    }

    String name() {
        return firstName(stretch, startLsn) + "_" + timeline + "_" + HexFormat.of().toHexDigits(endLsn) + "_" + untilMillis + "_"
                + skewMillis;
    }
}
