package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What a user knows better than the import can see in a CSV file. */
public final class CsvOptions {

    /** Of the day and the month. */
    enum DateOrder { DMY, MDY }

    /** Before the fraction. */
    enum DecimalMark { POINT, COMMA }

    /** A character that no text has. */
    private static final char NO_QUOTE = 0xFFFF;

    @Option(names = "--table", paramLabel = "[SCHEMA.]TABLE", description = "The new table (default: from the file's name).")
    Optional<String> table = Optional.empty();

    @Option(names = "--delimiter", paramLabel = "CHARACTER", description = "What is between the cells, such as ';' or tab.")
    Optional<String> delimiter = Optional.empty();

    @Option(names = "--quote", paramLabel = "CHARACTER", description = "What is around a cell, or none (default: \").")
    String quote = "\"";

    @Option(names = "--skip", paramLabel = "LINES", description = "Leave out so many lines above the header.")
    Optional<Integer> skip = Optional.empty();

    @Option(names = "--no-header", description = "The first line has data.")
    boolean noHeader;

    @Option(names = "--extra-columns", description = "Make columns for the cells that a row has beyond the header.")
    boolean extraColumns;

    @Option(names = "--null", paramLabel = "TEXT", description = "It means NULL, as an empty cell does.")
    private String nullText;

    @Option(names = "--decimal", paramLabel = "point|comma", description = "How to read 1.234 and 1,234.")
    Optional<DecimalMark> decimal = Optional.empty();

    @Option(names = "--dates", paramLabel = "dmy|mdy", description = "How to read 01/02/2024.")
    Optional<DateOrder> dates = Optional.empty();

    @Option(names = "--type", paramLabel = "COLUMN=TYPE", description = "The type of a column; may be repeated.")
    Map<String, String> types = new LinkedHashMap<>();

    @Option(names = "--text", description = "All columns without --type are text.")
    boolean allText;

    Optional<Character> delimiter() {
        return delimiter.map(given -> given.matches("(?i)tab|\\\\t") ? '\t' : character("--delimiter", given));
    }

    String unlessNull(String cell) {
        return Objects.equals(cell, nullText) ? null : cell;
    }

    char quote() {
        return quote.equals("none") ? NO_QUOTE : character("--quote", quote);
    }

    private static char character(String option, String given) {
        if (!given.matches("[^\r\n]") || given.length() != 1) {
            throw new CliException(option + " takes one character, not '" + given + "'");
        }
        return given.charAt(0);
    }
}
