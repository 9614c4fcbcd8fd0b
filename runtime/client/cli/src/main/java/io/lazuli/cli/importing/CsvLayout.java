package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a CSV file is written, as its beginning shows.
 *
 * @param skippedLines above its first row
 * @param hasTitle whether some of those have text that nobody has asked to skip
 * @param spaced whether the first row has a space after each delimiter
 */
record CsvLayout(Charset charset, char delimiter, char quote, long skippedLines, boolean hasTitle, boolean spaced) {

    /** Of two that fit equally, the first is less likely to be within a cell. */
    private static final List<Character> DELIMITERS = List.of('\t', ';', ',', '|');
    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\r\n])\"?[,;\t]*(\r\n|\r|\n)");
    /** One column, whose commas would pass for delimiters. */
    private static final Pattern DECIMALS = Pattern.compile("[^,\r\n]+(?:\\R++-?[\\d.]++(?:,\\d++)?+)++\\s*");
    private static final int MAX_SAMPLE_ROWS = 100;

    static CsvLayout of(ImportText text, CsvOptions options) throws IOException {
        CharBuffer start = CharBuffer.allocate(ImportFile.HEAD_BYTES);
        int count;
        do {
            count = text.reader().read(start);
        } while (count > 0);
        String head = start.flip().toString();
        Matcher declared = DECLARED.matcher(head);
        boolean declares = declared.lookingAt();
        long skipped = Math.max(options.skip.orElse(0), declares ? 1 : 0);
        List<Character> delimiters = options.delimiter().map(List::of).orElse(declares ? List.of(declared.group(1).charAt(0))
                : DECIMALS.matcher(head).matches() ? List.of(';') : DELIMITERS);
        CsvLayout best = null;
        long bestScore = -1;
        for (char delimiter : delimiters) {
            CsvLayout layout = new CsvLayout(text.charset(), delimiter, options.quote(), skipped, false, false);
            long score = score(layout.sample(head));
            if (score > bestScore) {
                best = layout;
                bestScore = score;
            }
        }
        return best.belowTitle(best.sample(head), options.skip.isEmpty() && !options.noHeader);
    }

    CsvRecords read(ImportText text) throws IOException {
        return new CsvRecords(text, delimiter, quote, skippedLines, spaced);
    }

    private List<CsvRow> sample(String head) throws IOException {
        List<CsvRow> rows = new ArrayList<>();
        CsvRecords records = read(new ImportText(new StringReader(head), charset));
        try {
            for (Optional<CsvRow> row = records.next(); row.isPresent() && rows.size() < MAX_SAMPLE_ROWS; row = records.next()) {
                rows.add(row.get());
            }
            return rows;
        } catch (CliException wrongDelimiterOrEndOfHead) {
            return rows;
        }
    }

    /** The most rows that have equally many cells. A header with several cells counts too, and more if it has as many. */
    private static long score(List<CsvRow> sample) {
        List<Integer> sizes = sample.stream().filter(row -> row.filled() > 0).map(row -> row.cells().size()).toList();
        boolean mayBeTitle = sample.size() > 2 && sample.get(1).filled() == 0;
        int header = sizes.isEmpty() || mayBeTitle ? 0 : sizes.getFirst();
        return sizes.stream().filter(size -> size > 1).distinct().mapToLong(
                size -> Collections.frequency(sizes, size) + (header > 1 ? 1 : 0) + (header == size ? 1 : 0)).max().orElse(0);
    }

    private CsvLayout from(CsvRow first, boolean belowTitle) {
        boolean hasSpaces = first.width() > 1
                && first.cells().subList(1, first.width()).stream().allMatch(cell -> cell != null && cell.startsWith(" "));
        return new CsvLayout(charset, delimiter, quote, first.line() - 1, belowTitle, hasSpaces);
    }

    /** A title is one cell. It is certain only if an empty line parts it from the header. */
    private CsvLayout belowTitle(List<CsvRow> sample, boolean mayHaveTitle) {
        List<CsvRow> rows = sample.stream().dropWhile(row -> row.filled() == 0).toList();
        int above = (int) rows.stream().takeWhile(row -> row.filled() < 2).count();
        if (!mayHaveTitle || above == 0 || above == rows.size()) {
            return rows.isEmpty() ? this : from(rows.getFirst(), false);
        }
        long lines = rows.get(above).line() - 1;
        if (rows.get(above - 1).filled() == 0) {
            return from(rows.get(above), true);
        }
        CsvRow first = rows.getFirst();
        if (first.cells().size() == 2) {
            return belowTitle(sample, false);
        }
        throw new CliException("line " + first.line() + " has one cell and line " + (lines + 1) + " has "
                + rows.get(above).width() + "; give --skip " + lines + " if the header is there, or --delimiter if '" + delimiter
                + "' parts no cells");
    }
}
