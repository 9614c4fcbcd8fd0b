package io.lazuli.samples.teamsite.lists;

/** What a column holds. Each value is stored as a text, and an empty cell is not stored. */
public enum ColumnType {
    TEXT("Text"),
    LONG_TEXT("Text of several lines"),
    /** A plain decimal number, such as {@code -1234.5}. */
    NUMBER("Number"),
    /** The same, in the column's currency. */
    MONEY("Money"),
    /** Such as {@code 2030-01-31}. */
    DATE("Date"),
    /** The text of one of the column's choices. */
    CHOICE("Choice"),
    /** The id of a person. */
    PERSON("Person"),
    /** The id of a document in the site's library. */
    FILE("File"),
    /** The id of a row in another list of the site. */
    REFERENCE("Row of another list");

    private final String label;

    ColumnType(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public boolean isText() {
        return this == TEXT || this == LONG_TEXT;
    }

    public boolean isNumeric() {
        return this == NUMBER || this == MONEY;
    }

    public boolean isItem() {
        return this == FILE || this == REFERENCE;
    }
}
