package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Learns the type of a column from all its cells, and then writes them for that type. */
final class CsvColumn {

    private static final int MIN_FIGURES_PER_WORD = 3;
    private static final Pattern DATE_TYPE = Pattern.compile("(?i)\\b(date|timestamp(tz)?|(date|ts|tstz)(multi)?range)\\b");
    private static final Pattern FRACTION_TYPE = Pattern.compile("(?i)\\b(numeric|dec(imal)?|real|float[48]?|double|money)\\b");
    /** The server reads it the same in each order of day and month: the year is first, or it is a word such as infinity. */
    private static final Pattern ONE_READING = Pattern.compile("\\W*\\d{4}|\\D*$");
    private static final Pattern MONEY_TYPE = Pattern.compile("(?i)\\bmoney\\b");
    /** The type money skips each comma, also a decimal one. */
    private static final Pattern DECIMAL_COMMA = Pattern.compile(",(?!\\d{3}(?!\\d))|\\..*,");
    /** The last word says what a column holds, so a "release score" is a number. */
    private static final Pattern VERSION_HEADER =
            Pattern.compile("(?i).*((?<![ck]on)version|release|revision)s?[\\W_]*(no|nr|num|number|nummer|id)?\\W*");

    private final Set<CellForm> forms = EnumSet.allOf(CellForm.class);
    private final boolean partedByCommas;
    private final CsvOptions options;
    /** The lines of the first such cells; 0 if there is none. */
    private long notIsoLine;
    private long notCommaLine;
    private long decimalCommaLine;
    private boolean hasValue;
    private boolean ofVersions;
    private long figures;
    private long words;
    private long firstWordLine;
    private boolean hasComma;
    private String example = "";
    private String givenType = "";
    private CsvLosses losses = new CsvLosses("");

    CsvColumn(CsvOptions options, char delimiter) {
        this.options = options;
        partedByCommas = delimiter == ',';
        options.decimal.ifPresent(mark -> forms.remove(mark == CsvOptions.DecimalMark.POINT ? CellForm.COMMA : CellForm.POINT));
        options.dates.ifPresent(
                order -> forms.remove(order == CsvOptions.DateOrder.DMY ? CellForm.MONTH_FIRST : CellForm.DAY_FIRST));
    }

    /** @param cell may be null */
    void see(String cell, long line) {
        if (cell == null || cell.isBlank()) {
            return;
        }
        String value = cell.strip();
        if (isFigure(value)) {
            figures++;
        } else if (words++ == 0) {
            firstWordLine = line;
        }
        if (notIsoLine == 0 && !ONE_READING.matcher(value).lookingAt()) {
            notIsoLine = line;
        }
        if (decimalCommaLine == 0 && value.indexOf(',') >= 0 && DECIMAL_COMMA.matcher(value).find()) {
            decimalCommaLine = line;
        }
        if (forms.isEmpty()) {
            return;
        }
        boolean wasInteger = forms.contains(CellForm.INTEGER);
        forms.removeIf(form -> !form.fits(value));
        if (notCommaLine == 0 && !forms.contains(CellForm.COMMA)) {
            notCommaLine = line;
        }
        example = wasInteger && !forms.isEmpty() ? value : example;
        hasComma |= value.indexOf(',') >= 0;
        hasValue = true;
    }

    private static boolean isFigure(String value) {
        return value.chars().allMatch(c -> c >= ',' && c <= ':') && Character.isDigit(value.charAt(value.length() - 1));
    }

    /** As numbers, the versions 1.1 and 1.10 would be equal. Call it after the last cell, for a column without a given type. */
    void considerHeader(String header) {
        ofVersions = form().equals(Optional.of(CellForm.POINT)) && VERSION_HEADER.matcher(header).matches();
        if (ofVersions) {
            forms.clear();
        }
    }

    /** What it takes for granted about the values. */
    Optional<String> assumption() {
        return forms.equals(EnumSet.of(CellForm.POINT, CellForm.COMMA)) && doubt().isEmpty()
                ? Optional.of("reads the point of " + example + " as a decimal point; --decimal comma reads it as thousands")
                : Optional.empty();
    }

    /** Complete when all its values are written. */
    CsvLosses losses() {
        return losses;
    }

    /** Why it is text although it looks like numbers or dates. That is often a total, a unit, or a word for nothing. */
    Optional<String> whyText() {
        if (ofVersions) {
            return Optional.of("its header speaks of versions");
        }
        return doubt().or(() -> forms.isEmpty() && words > 0 && figures >= words * MIN_FIGURES_PER_WORD
                ? Optional.of("its cell in line " + firstWordLine + " is no number or date") : Optional.empty());
    }

    /** Empty for text. */
    Optional<CellForm> form() {
        return !hasValue || doubt().isPresent() ? Optional.empty() : forms.stream().findFirst();
    }

    /** What a user can say about values that have two readings. Among commas, 1.234 has a decimal point. */
    private Optional<String> doubt() {
        if (hasValue && forms.equals(EnumSet.of(CellForm.DAY_FIRST, CellForm.MONTH_FIRST))) {
            return Optional.of("dates such as " + example + " need --dates dmy or --dates mdy");
        }
        return forms.equals(EnumSet.of(CellForm.POINT, CellForm.COMMA)) && (hasComma || !partedByCommas)
                ? Optional.of("numbers such as " + example + " need --decimal point or --decimal comma") : Optional.empty();
    }

    /** @throws CliException if the server would have to guess what the values mean */
    void setType(String name, String type) {
        if (!type.matches("[\\w .,()\\[\\]]+")) {
            throw new CliException("'" + type + "' is no type");
        }
        givenType = type;
        losses = new CsvLosses(type);
        if (isText()) {
            forms.clear();
        }
        doubt().or(this::misreading).ifPresent(doubt -> {
            throw new CliException("in the column " + name + ", " + doubt);
        });
    }

    /** Cells without a common form go to the server as they are. It knows the order of --dates, but no decimal comma. */
    private Optional<String> misreading() {
        if (DATE_TYPE.matcher(givenType).find() && notIsoLine > 0 && options.dates.isEmpty()
                && form().filter(form -> form.type.equals("date")).isEmpty()) {
            return Optional.of("the cell in line " + notIsoLine + " is no ISO date, so it needs --dates dmy or --dates mdy");
        }
        if (MONEY_TYPE.matcher(givenType).find() && decimalCommaLine > 0 && form().isEmpty()) {
            return Optional.of("the cell in line " + decimalCommaLine
                    + " has a decimal comma, but not all cells are like -1.234,5");
        }
        return FRACTION_TYPE.matcher(givenType).find() && notCommaLine > 0
                && options.decimal.equals(Optional.of(CsvOptions.DecimalMark.COMMA))
                ? Optional.of("the cell in line " + notCommaLine + " is no number like -1.234,5, as --decimal comma needs it")
                : Optional.empty();
    }

    String type() {
        return givenType.isEmpty() ? form().map(form -> form.type).orElse("text") : givenType;
    }

    private boolean isText() {
        return type().matches("(?i)(text|citext|varchar|char|bpchar).*");
    }

    /** Turns a cell into its value. Only text can be empty, so for other types that is null. */
    UnaryOperator<String> writer() {
        Optional<CellForm> form = form();
        return isText() ? cell -> cell : cell -> cell == null || cell.isBlank() ? null
                : form.isEmpty() ? cell : form.get().forServer(cell.strip());
    }
}
