package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Learns the type of a column from all its cells, and then writes them for that type. */
final class CsvColumn {

    private static final int MIN_FIGURES_PER_WORD = 3;

    private final Set<CellForm> forms = EnumSet.allOf(CellForm.class);
    private final boolean partedByCommas;
    private boolean hasValue;
    private long figures;
    private long words;
    private long firstWordLine;
    private boolean hasComma;
    private String example = "";
    private String givenType = "";

    CsvColumn(CsvOptions options, char delimiter) {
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
        if (forms.isEmpty()) {
            return;
        }
        boolean wasInteger = forms.contains(CellForm.INTEGER);
        forms.removeIf(form -> !form.fits(value));
        example = wasInteger && !forms.isEmpty() ? value : example;
        hasComma |= value.indexOf(',') >= 0;
        hasValue = true;
    }

    private static boolean isFigure(String value) {
        return value.chars().allMatch(c -> c >= ',' && c <= ':') && Character.isDigit(value.charAt(value.length() - 1));
    }

    /** Why it is text although it looks like numbers or dates. That is often a total, a unit, or a word for nothing. */
    Optional<String> whyText() {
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
        if (isText()) {
            forms.clear();
        }
        doubt().ifPresent(doubt -> {
            throw new CliException("in the column " + name + ", " + doubt);
        });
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
