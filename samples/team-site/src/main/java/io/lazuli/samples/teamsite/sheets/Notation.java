package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.lists.ColumnType;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The ways to read a number such as 1.234 and a date such as 01/02/2030. One holds for a whole column. */
enum Notation {
    POINT("1,234.56 (decimal point)"),
    COMMA("1.234,56 (decimal comma)"),
    DAY_FIRST("31/01/2030 (day first)"),
    MONTH_FIRST("01/31/2030 (month first)");

    /** How many cells can be read only in the first way or only in the second, and how many give two values. */
    record Votes(long first, long second, long unclear) {
        static <T> Votes of(List<Cell> cells, List<Notation> ways, BiFunction<Cell, Notation, Optional<T>> reader) {
            Votes votes = new Votes(0, 0, 0);
            for (Cell cell : cells) {
                Optional<T> first = reader.apply(cell, ways.getFirst());
                Optional<T> second = reader.apply(cell, ways.getLast());
                if (!first.equals(second)) {
                    votes = votes.plus(second.isEmpty() ? new Votes(1, 0, 0) : first.isEmpty() ? new Votes(0, 1, 0)
                            : new Votes(0, 0, 1));
                }
            }
            return votes;
        }

        Votes plus(Votes other) {
            return new Votes(first + other.first, second + other.second, unclear + other.unclear);
        }

        Optional<Notation> winner(List<Notation> ways) {
            return first == second ? Optional.empty() : Optional.of(first > second ? ways.getFirst() : ways.getLast());
        }

        /** Whether a person should look at it. */
        boolean isAmbiguous() {
            return first > 0 && second > 0 || unclear > 0 && first == second;
        }
    }

    private final String label;

    Notation(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /** The two ways for numbers or for dates. Other types have none. */
    static List<Notation> of(ColumnType type) {
        return type.isNumeric() ? List.of(POINT, COMMA) : type == ColumnType.DATE ? List.of(DAY_FIRST, MONTH_FIRST) : List.of();
    }
}
