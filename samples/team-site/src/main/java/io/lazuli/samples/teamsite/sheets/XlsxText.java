package io.lazuli.samples.teamsite.sheets;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the text of a shared string or of a cell from its runs, without the hints for its pronunciation. */
final class XlsxText {
    /** How a workbook spells a character that XML lacks. */
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private final StringBuilder runs = new StringBuilder();
    private int lastRunStart;

    /** Call it at the end of each element. */
    void end(String name, String text) {
        if (name.equals("t")) {
            lastRunStart = runs.length();
            Sheet.require(runs.append(text).length(), Sheet.MAX_CHARACTERS, "characters");
        } else if (name.equals("rPh")) {
            runs.setLength(lastRunStart);
        }
    }

    /** Gives the text so far, and begins a new one. */
    Cell take() {
        Cell cell = cell(runs.toString());
        runs.setLength(0);
        lastRunStart = 0;
        return cell;
    }

    static Cell cell(String escaped) {
        return Cell.of(ESCAPE.matcher(escaped).replaceAll(
                escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16)))));
    }
}
