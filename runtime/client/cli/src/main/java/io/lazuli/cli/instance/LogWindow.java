package io.lazuli.cli.instance;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which part of a log is wanted of what is written already.
 *
 * @param lastLines null for all
 * @param since {@link Instant#MIN} for all
 */
record LogWindow(Integer lastLines, Instant since) {

    static final LogWindow ALL = new LogWindow(null, Instant.MIN);

    private static final Pattern STAMP = Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT[\\d:.]{12}Z) [A-Z]+( |$)");

    /** Empty for a further line of a record, such as a line of a stack trace. */
    static Optional<Instant> timeOf(String line) {
        Matcher stamp = STAMP.matcher(line);
        try {
            return stamp.lookingAt() ? Optional.of(Instant.parse(stamp.group(1))) : Optional.empty();
        } catch (DateTimeParseException onlyLooksLikeOne) {
            return Optional.empty();
        }
    }
}
