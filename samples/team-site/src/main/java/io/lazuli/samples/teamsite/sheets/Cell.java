package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Typed;

/**
 * A value in a file. Only an xlsx file knows more about one than its text.
 *
 * @param sign the sign of the currency in a number's format, or empty
 */
record Cell(Kind kind, String text, String sign) {
    static final Cell EMPTY = new Cell(Kind.TEXT, "", "");

    enum Kind {
        TEXT,
        /** The text is plain, such as {@code -1234.5}. */
        NUMBER,
        /** The text says why there is no value. */
        FAULT
    }

    static Cell of(String text) {
        String cleaned = text.isEmpty() ? "" : Typed.clean(text);
        return cleaned.chars().allMatch(Character::isSpaceChar) ? EMPTY : new Cell(Kind.TEXT, cleaned, "");
    }

    static Cell fault(String cause) {
        return new Cell(Kind.FAULT, cause, "");
    }

    /** The text from which a CSV file gives the same value. */
    String written() {
        return kind == Kind.FAULT ? "" : sign.isEmpty() ? text : text + " " + sign;
    }

    boolean isEmpty() {
        return text.isEmpty();
    }
}
