package io.lazuli.cli.importing;

import java.util.List;

/**
 * A record of a CSV file.
 *
 * @param line in which it begins
 * @param cells an empty one without quotes is null
 */
record CsvRow(long line, List<String> cells) {

    /** Null beyond its end. */
    String cell(int index) {
        return index < cells.size() ? cells.get(index) : null;
    }

    long filled() {
        return cells.stream().filter(cell -> cell != null && !cell.isBlank()).count();
    }

    /** Without the empty cells at its end. */
    int width() {
        int width = cells.size();
        while (width > 0 && (cells.get(width - 1) == null || cells.get(width - 1).isBlank())) {
            width--;
        }
        return width;
    }
}
