package io.lazuli.cli.importing;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A record of a CSV file.
 *
 * @param line in which it begins
 * @param cells an empty one without quotes is null
 */
record CsvRow(long line, List<String> cells) {

    private static final Pattern HALVES = Pattern.compile("-?\\d[\\d.]*,\\d{1,3}(\\.\\d+)?");

    /** Whether two of its cells may be the halves of a number such as 112,50 that stands without quotes. */
    boolean hasHalves() {
        return IntStream.range(1, cells.size()).anyMatch(i -> HALVES.matcher(cells.get(i - 1) + "," + cells.get(i)).matches());
    }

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
