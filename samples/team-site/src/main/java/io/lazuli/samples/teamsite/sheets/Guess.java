package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.customers.Field;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.lists.Values;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Guesses the type of a new column from all its values. What a type would change stays text. */
final class Guess {
    private static final int MAX_CHOICES = 12;
    /** So often a choice occurs on average, at least. */
    private static final int MIN_REPEATS = 3;
    private static final int MAX_DIGITS = 15;
    private static final Pattern CODE = Pattern.compile("[+]\\d.*|0\\d.*|\\d+[eE]\\d+");
    private static final Pattern TENTH_POSITION = Pattern.compile("\\d+\\.\\d*[1-9]0");
    private static final Pattern CODE_HEADING =
            Pattern.compile(".*(phone|telefon|mobil|postcode|postalcode|zipcode|postleitzahl).*|tel|fax|zip|plz|iban|ean|isbn");

    private Guess() {}

    static ColumnType type(String heading, List<Cell> values, Dates dates) {
        if (values.isEmpty()) {
            return ColumnType.TEXT;
        }
        if (Notation.of(ColumnType.DATE).stream().anyMatch(way -> values.stream()
                .allMatch(cell -> dates.read(cell, way).filter(day -> !day.hasTime()).isPresent()))) {
            return ColumnType.DATE;
        }
        if (CODE_HEADING.matcher(Field.plain(heading)).matches() || values.stream().anyMatch(Guess::isCode)
                || arePositions(values)) {
            return isLong(values) ? ColumnType.LONG_TEXT : ColumnType.TEXT;
        }
        if (Notation.of(ColumnType.NUMBER).stream().anyMatch(way -> values.stream().allMatch(cell -> Numbers.read(cell, way)
                .filter(amount -> amount.value().precision() - amount.value().scale() <= MAX_DIGITS
                        && amount.value().scale() <= MAX_DIGITS).isPresent()))) {
            List<String> signs = signs(values);
            return signs.isEmpty() ? ColumnType.NUMBER : signs.stream().allMatch(Numbers::isCurrency)
                    && signs.stream().map(sign -> Numbers.currencies(sign).getFirst()).distinct().count() == 1
                    ? ColumnType.MONEY : ColumnType.TEXT;
        }
        List<String> choices = choices(values);
        return isLong(values) ? ColumnType.LONG_TEXT
                : choices.size() > 1 && choices.size() <= Math.min(MAX_CHOICES, values.size() / MIN_REPEATS)
                        && choices.stream().allMatch(choice -> choice.length() <= Lists.MAX_NAME_LENGTH)
                ? ColumnType.CHOICE : ColumnType.TEXT;
    }

    private static boolean isCode(Cell cell) {
        return CODE.matcher(cell.text()).matches();
    }

    /** Such as 1.1 and 1.10, which would become the same number. */
    private static boolean arePositions(List<Cell> values) {
        Set<String> texts = values.stream().map(Cell::text).collect(Collectors.toSet());
        return texts.stream()
                .anyMatch(text -> TENTH_POSITION.matcher(text).matches() && texts.contains(text.substring(0, text.length() - 1)));
    }

    private static boolean isLong(List<Cell> values) {
        return values.stream().anyMatch(cell -> cell.text().length() > Values.MAX_TEXT_LENGTH || cell.text().contains("\n"));
    }

    /** One more than a column can have, at most. */
    static List<String> choices(List<Cell> values) {
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        return values.stream().map(cell -> Typed.oneLine(cell.text())).filter(seen::add).limit(Lists.MAX_CHOICES + 1).toList();
    }

    /** The signs of currencies and percent that the numbers have. */
    static List<String> signs(List<Cell> values) {
        return values.stream().flatMap(cell -> Numbers.read(cell, Notation.POINT).or(() -> Numbers.read(cell, Notation.COMMA))
                .stream()).map(Numbers.Amount::sign).filter(sign -> !sign.isEmpty()).distinct().toList();
    }
}
