package io.lazuli.database.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What {@code pg_restore} has left out, as its errors tell. Pure. */
final class Omissions {

    static final int MAX_LISTED = 50;

    private static final int MAX_PART_CHARS = 200;
    private static final String COMMAND = "\nCommand was: ";
    private static final Pattern SUMMARY =
            Pattern.compile("pg_restore: warning: errors ignored on restore: ([1-9]\\d{0,8})\\s*\\z");
    private static final Pattern ERROR = Pattern.compile("(?:\\A|\n)pg_restore: error: (?:could not execute query: )?");

    private Omissions() {}

    /**
     * One line for each statement that has failed, and one for those beyond the limit. It is empty unless the program has come to
     * the archive's end.
     *
     * @param errors what the program has printed. Its middle may be missing
     */
    static Optional<List<String>> of(String errors) {
        Matcher summary = SUMMARY.matcher(errors);
        if (!summary.find()) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>(Stream.of(ERROR.split(errors.substring(0, summary.start()))).skip(1)
                .limit(MAX_LISTED).map(Omissions::line).toList());
        int unlisted = Integer.parseInt(summary.group(1)) - lines.size();
        if (unlisted > 0) {
            lines.add(unlisted + " more statements have failed");
        }
        return Optional.of(lines);
    }

    /** @param statement of which the first line is named */
    static String line(String statement, String error) {
        String cause = error.lines().filter(part -> !part.matches("(LINE \\d+|HINT|QUERY|CONTEXT): .*|\\s*\\^?"))
                .reduce("", (before, part) -> before + " " + part).replaceFirst("ERROR: ", "");
        String named = statement.strip().replaceFirst("^(ALTER TABLE .*)\n", "$1").lines().findFirst().orElse("");
        return (named.isEmpty() ? "" : shortened(named.replaceFirst("(;| \\(| AS)$", "")) + ": ") + shortened(cause);
    }

    private static String line(String error) {
        String[] parts = error.split(COMMAND, 2);
        return line(parts.length == 2 ? parts[1] : "", parts[0]);
    }

    private static String shortened(String text) {
        String plain = text.replaceAll("[\\s\\p{Cc}]+", " ").strip();
        return plain.length() <= MAX_PART_CHARS ? plain : plain.substring(0, MAX_PART_CHARS) + "...";
    }
}
