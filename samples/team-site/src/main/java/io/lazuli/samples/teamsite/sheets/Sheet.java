package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import java.util.ArrayList;
import java.util.List;

/** The lines of a file that are not empty, within the limits of an import. */
final class Sheet {
    static final int MAX_ROWS = 30_000;
    static final int MAX_COLUMNS = 200;
    static final int MAX_CELLS = 500_000;
    static final int MAX_CHARACTERS = 12_000_000;
    /** The headings are looked for in so many lines. */
    static final int MAX_HEAD_LINES = 20;

    enum Format { CSV, XLSX, VCARD }

    /**
     * @param number as an editor or a spreadsheet counts it
     * @param cells without the empty ones at the end
     * @param width with those
     */
    record Line(int number, List<Cell> cells, int width) {
        Cell cell(int index) {
            return index < cells.size() ? cells.get(index) : Cell.EMPTY;
        }

        long filled() {
            return cells.stream().filter(cell -> !cell.isEmpty()).count();
        }
    }

    /**
     * How the file was read.
     *
     * @param sheetNames of a workbook, else empty
     * @param charset empty for a workbook
     * @param separator of a CSV file
     */
    record Source(Format format, List<String> sheetNames, int sheet, String charset, Separator separator) {}

    private final Source source;
    private final List<Line> lines = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private int cellCount;
    private long characters;

    Sheet(Source source) {
        this.source = source;
    }

    /** @throws Refusal if the sheet gets too large */
    void add(int number, List<Cell> cells) {
        int width = cells.size();
        while (width > 0 && cells.get(width - 1).isEmpty()) {
            width--;
        }
        if (width > 0) {
            requireWidth(number, width);
            Line line = new Line(number, List.copyOf(cells.subList(0, width)), cells.size());
            lines.add(line);
            cellCount += (int) line.filled();
            characters += line.cells().stream().mapToLong(cell -> cell.text().length() + cell.link().length()).sum();
            require(lines.size() - MAX_HEAD_LINES, MAX_ROWS, "rows");
            require(cellCount, MAX_CELLS, "filled cells");
            require(characters, MAX_CHARACTERS, "characters");
        }
    }

    static void requireWidth(int line, int width) {
        if (width > MAX_COLUMNS) {
            throw Refusal.tooLarge("Line " + line + " has more than " + MAX_COLUMNS + " columns. Remove some.");
        }
    }

    static void require(long count, long limit, String what) {
        if (count > limit) {
            throw Refusal.tooLarge("An import can have " + Formats.count(limit) + " " + what + ". Split the file.");
        }
    }

    /** Adds a sentence for the preview. */
    void note(String note) {
        notes.add(note);
    }

    /** Tells of so many things, if there are any. */
    void note(int count, String noun, String rest) {
        if (count > 0) {
            note("The sheet has " + Formats.count(count, noun) + " " + rest);
        }
    }

    Source source() {
        return source;
    }

    List<Line> lines() {
        return lines;
    }

    List<String> notes() {
        return notes;
    }
}
