package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.lists.Amount;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A value in a file. Only an xlsx file knows more about one than its text.
 *
 * @param sign the currency or unit in a number's format, or empty
 * @param link where a click on it leads, or empty
 */
record Cell(Kind kind, String text, String sign, String link) {
    static final Cell EMPTY = new Cell(Kind.TEXT, "", "");

    enum Kind {
        TEXT,
        /** The text is plain, such as {@code -1234.5}. */
        NUMBER,
        /** The text says why there is no value. */
        FAULT
    }

    Cell(Kind kind, String text, String sign) {
        this(kind, text, sign, "");
    }

    static Cell of(String text) {
        String cleaned = text.isEmpty() ? "" : Typed.clean(text);
        return cleaned.chars().allMatch(Character::isSpaceChar) ? EMPTY : new Cell(Kind.TEXT, cleaned, "");
    }

    static Cell fault(String cause) {
        return new Cell(Kind.FAULT, cause, "");
    }

    /** A link that only repeats the text is none. */
    Cell withLink(String target) {
        String address = Typed.clean(target);
        // Many cells can share one long text, so it is not copied for a shorter address.
        boolean repeats = text.length() <= address.length() && Stream.of("", "mailto:", "http://", "https://")
                .anyMatch(scheme -> address.equals(scheme + text) || address.equals(scheme + text + "/"));
        return isEmpty() || repeats ? this : new Cell(kind, text, sign, address);
    }

    Optional<Amount> amount(Notation notation) {
        return kind == Kind.NUMBER ? Optional.of(new Amount(new BigDecimal(text).stripTrailingZeros(), sign))
                : Amount.read(text, notation == Notation.COMMA);
    }

    /** The text from which a CSV file gives the same value. */
    String written() {
        return kind == Kind.FAULT ? "" : sign.isEmpty() ? text : text + " " + sign;
    }

    boolean isEmpty() {
        return text.isEmpty();
    }
}
