package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.customers.Customers;
import io.lazuli.samples.teamsite.customers.Field;
import io.lazuli.samples.teamsite.lists.Amount;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.lists.Values;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which columns of a file go into which columns of a list.
 *
 * @param list for a new list, a draft without an id
 * @param feeds one for each column of the file, also for those that are left out
 */
record Mapping(TeamList list, List<Feed> feeds) {
    static final String LEAVE_OUT = "NONE";
    static final List<ColumnType> NEW_TYPES = Stream.of(ColumnType.values()).filter(type -> !type.isItem()).toList();

    private static final String DEFAULT_CURRENCY = "EUR";
    /** A row without a title is left out, so a column with many gaps is a poor guess. */
    private static final double MIN_SHARE_OF_TITLES = 0.9;
    private static final List<String> TITLES = List.of("title", "titel", "name");
    private static final List<String> GIVEN_NAMES = List.of("firstname", "givenname", "vorname");
    private static final List<String> FAMILY_NAMES = List.of("lastname", "familyname", "surname", "nachname");

    /** @param index of the file's column @param notation only for numbers and dates */
    record Feed(int index, Optional<Column> column, Optional<Notation> notation, boolean ambiguous) {}

    static Mapping into(TeamList list, Table table, Options options, Dates dates) {
        Map<Integer, Column> guessed = byNames(list, table);
        Map<Integer, Column> columns = new HashMap<>();
        for (int index : table.columns()) {
            String field = "to" + index;
            Optional<Column> column = options.text(field).isEmpty() ? Optional.ofNullable(guessed.get(index))
                    : options.text(field).get().equals(LEAVE_OUT) ? Optional.empty()
                    : Optional.of(options.number(field).flatMap(list::column).orElseThrow(() -> Options.wrong(field)));
            column.ifPresent(found -> columns.put(index, found));
        }
        return new Mapping(list, feeds(table, columns, options, dates));
    }

    /** Equal names go first, then those that are equal without case, accents and spaces, then those of other programs. */
    private static Map<Integer, Column> byNames(TeamList list, Table table) {
        List<String> plain = table.headings().stream().map(Field::plain).toList();
        Map<Integer, Column> found = new HashMap<>();
        list.columns().forEach(column -> take(found, column, table.headings().indexOf(column.name())));
        list.columns().stream().filter(column -> !found.containsValue(column) && !Field.plain(column.name()).isEmpty())
                .forEach(column -> take(found, column, plain.indexOf(Field.plain(column.name()))));
        int given = firstOf(plain, GIVEN_NAMES);
        int family = firstOf(plain, FAMILY_NAMES);
        // Beside a given name alone, "Name" is the family name.
        if (list.purpose().equals(Customers.CONTACTS) && (family < 0 || !found.containsValue(list.title()))) {
            take(found, list.title(), given);
            take(found, list.title(), family);
        }
        for (Column column : list.columns()) {
            for (String heading : Field.headingsOf(list, column)) {
                if (column.type() == ColumnType.LONG_TEXT || !found.containsValue(column)) {
                    take(found, column, plain.indexOf(heading));
                }
            }
        }
        if (!found.containsValue(list.title())) {
            table.columns().stream().filter(index -> !found.containsKey(index)).findFirst()
                    .ifPresent(index -> take(found, list.title(), index));
        }
        return found;
    }

    private static int firstOf(List<String> headings, List<String> wanted) {
        return wanted.stream().mapToInt(headings::indexOf).filter(index -> index >= 0).findFirst().orElse(-1);
    }

    private static void take(Map<Integer, Column> found, Column column, int index) {
        if (index >= 0) {
            found.putIfAbsent(index, column);
        }
    }

    static Mapping forNewList(Site site, String name, Table table, Options options, Dates dates) {
        Map<Integer, ColumnType> types = new LinkedHashMap<>();
        for (int index : table.columns()) {
            if (!options.text("to" + index).equals(Optional.of(LEAVE_OUT))) {
                types.put(index, options.choice("to" + index, ColumnType.class)
                        .orElseGet(() -> Guess.type(table.name(index), table.values(index), dates)));
            }
        }
        long title = options.number("title").orElseGet(() -> types.keySet().stream().min(Comparator
                .<Integer, Boolean>comparing(index -> types.get(index) == ColumnType.LONG_TEXT)
                .thenComparing(index -> table.values(index).size() < table.rows().size() * MIN_SHARE_OF_TITLES)
                .thenComparing(index -> !TITLES.contains(Field.plain(table.name(index))))
                .thenComparing(index -> types.get(index) != ColumnType.TEXT)).orElse(0).longValue());
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Map<Integer, Column> columns = new LinkedHashMap<>();
        types.forEach((index, type) -> {
            if (!NEW_TYPES.contains(type)) {
                throw Options.wrong("to" + index);
            }
            String columnName = freeName(options.text("name" + index)
                    .orElseGet(() -> table.name(index) + (type == ColumnType.NUMBER ? unit(table.values(index)) : "")), names);
            columns.put(index, index == title ? new Column(index + 1, columnName, ColumnType.TEXT, true, List.of(), "", 0, "")
                    : new Column(index + 1, columnName, type, false,
                            type == ColumnType.CHOICE ? Guess.choices(table.values(index)) : List.of(),
                            type == ColumnType.MONEY ? currency(table.values(index), options) : "", 0, ""));
        });
        return new Mapping(new TeamList(0, site, options.text("name").orElse(name), "",
                columns.values().stream().sorted(Comparator.comparing(column -> !column.required())).toList()),
                feeds(table, columns, options, dates));
    }

    /** Such as " (kg)", if all numbers that have a sign have that one. */
    private static String unit(List<Cell> values) {
        List<String> signs = Guess.signs(values);
        return signs.size() == 1 ? " (" + signs.getFirst() + ")" : "";
    }

    private static String freeName(String wanted, Set<String> taken) {
        String name = Typed.shortened(wanted, Lists.MAX_NAME_LENGTH);
        for (int number = 2; !taken.add(name); number++) {
            name = Typed.shortened(wanted, Lists.MAX_NAME_LENGTH - 4) + " " + number;
        }
        return name;
    }

    /** That of the amounts' sign. The person's choice decides for amounts without one, and between the dollars. */
    private static String currency(List<Cell> values, Options options) {
        String chosen = options.text("currency").orElse(DEFAULT_CURRENCY).toUpperCase(Locale.ROOT);
        List<String> signs = Guess.signs(values);
        List<String> possible = Guess.currencies(signs).isEmpty()
                ? signs.stream().flatMap(sign -> Amount.currencies(sign).stream()).toList() : Guess.currencies(signs);
        return possible.isEmpty() || possible.contains(chosen) ? chosen : possible.getFirst();
    }

    /** A column's own values decide its notation, else those of the other columns, else what is usual. */
    private static List<Feed> feeds(Table table, Map<Integer, Column> columns, Options options, Dates dates) {
        Map<Integer, Notation.Votes> votes = new HashMap<>();
        Map<List<Notation>, Notation.Votes> ofFile = new HashMap<>();
        columns.forEach((index, column) -> {
            List<Notation> ways = Notation.of(column.type());
            if (!ways.isEmpty()) {
                votes.put(index, column.type().isNumeric() ? Notation.Votes.of(table.values(index), ways, Cell::amount)
                        : Notation.Votes.of(table.values(index), ways, dates::read));
                ofFile.merge(ways, votes.get(index), Notation.Votes::plus);
            }
        });
        return table.columns().stream().map(index -> {
            Column column = columns.get(index);
            if (!votes.containsKey(index)) {
                return new Feed(index, Optional.ofNullable(column), Optional.empty(), false);
            }
            List<Notation> ways = Notation.of(column.type());
            Notation notation = options.choice("read" + index, Notation.class).filter(ways::contains)
                    .or(() -> votes.get(index).winner(ways)).or(() -> ofFile.get(ways).winner(ways))
                    .orElseGet(() -> usual(table, index, column));
            return new Feed(index, Optional.of(column), Optional.of(notation), votes.get(index).isAmbiguous());
        }).toList();
    }

    /** Who separates cells by semicolons has decimal commas, and writes the day first. Few amounts have three decimals. */
    private static Notation usual(Table table, int index, Column column) {
        boolean semicolons = table.source().separator() == Separator.SEMICOLON;
        Predicate<String> has = mark -> table.values(index).stream()
                .anyMatch(cell -> cell.kind() == Cell.Kind.TEXT && cell.text().contains(mark));
        if (column.type() == ColumnType.DATE) {
            return !semicolons && has.test("/") ? Notation.MONTH_FIRST : Notation.DAY_FIRST;
        }
        boolean cents = Amount.currencies(column.currency()).contains(column.currency())
                && Currency.getInstance(column.currency()).getDefaultFractionDigits() < 3;
        return (cents ? has.test(".") : semicolons) ? Notation.COMMA : Notation.POINT;
    }

    /** Those that fill a column. Several fill a text in their order, but a given name comes first. */
    List<Feed> feedsOf(Column column, Table table) {
        return feeds.stream().filter(feed -> feed.column().equals(Optional.of(column)))
                .sorted(Comparator.comparing(feed -> !GIVEN_NAMES.contains(Field.plain(table.headings().get(feed.index())))))
                .toList();
    }

    /** The same for the list that was made from the draft. */
    Mapping madeAs(TeamList made) {
        return new Mapping(made, feeds.stream().map(feed -> new Feed(feed.index(),
                feed.column().map(draft -> made.columns().get(list.columns().indexOf(draft))), feed.notation(), feed.ambiguous()))
                .toList());
    }

    /** @throws Refusal if a column can be read in two ways, and the person has chosen none */
    void requireNotations(Table table, Options options) {
        for (Feed feed : feeds) {
            if (feed.ambiguous() && !options.choice("read" + feed.index(), Notation.class).equals(feed.notation())) {
                throw Refusal.conflict("Nothing was imported, because “" + table.name(feed.index())
                        + "” can be read in two ways. Update the preview, and choose one there.");
            }
        }
    }

    /** @throws Refusal if no row could be imported in this way */
    void check(Table table) {
        if (table.rows().isEmpty()) {
            throw Refusal.invalid("The file has no rows below its headings.");
        }
        if (list.columns().isEmpty() || !list.title().required()) {
            throw Refusal.invalid("Choose a column for the titles of the rows that is not left out.").at("title");
        }
        if (list.columns().size() > Lists.MAX_COLUMNS) {
            throw Refusal.invalid("A list can have " + Lists.MAX_COLUMNS + " columns. Leave out some.");
        }
        for (Column column : list.columns()) {
            if (!column.type().isText() && feedsOf(column, table).size() > 1) {
                throw Refusal.invalid("Only one column of the file can go into “" + column.name() + "”.");
            }
            if (column.type() == ColumnType.CHOICE
                    && (column.choices().isEmpty() || column.choices().size() > Lists.MAX_CHOICES)) {
                throw Refusal.invalid("“" + column.name() + "” needs 1 to " + Lists.MAX_CHOICES
                        + " different values as a choice.");
            }
            if (column.type() == ColumnType.MONEY) {
                Values.requireCurrency(column.currency());
            }
        }
    }
}
