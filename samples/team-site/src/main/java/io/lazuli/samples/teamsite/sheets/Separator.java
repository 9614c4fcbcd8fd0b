package io.lazuli.samples.teamsite.sheets;

/** What stands between the cells of a CSV file. Of two that fit a file equally, the first is less likely to be within a cell. */
enum Separator {
    TAB('\t', "Tab"),
    SEMICOLON(';', "Semicolon"),
    COMMA(',', "Comma"),
    BAR('|', "Vertical bar"),
    NONE('\uFFFF', "None, one column");

    private final char character;
    private final String label;

    Separator(char character, String label) {
        this.character = character;
        this.label = label;
    }

    char character() {
        return character;
    }

    public String label() {
        return label;
    }
}
