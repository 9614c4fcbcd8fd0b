package io.lazuli.cli.importing;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.lazuli.cli.terminal.CliException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Reads the records of a CSV text, in bounded memory. */
final class CsvRecords {

    private static final int MAX_ROW_CHARS = 8 << 20;
    /** A spreadsheet may save all its 16,384 columns. */
    private static final int MAX_CELLS = 20_000;
    /** The library accepts a quote without an end. Such a quote swallows this line, which is added to the text. */
    private static final String LAST_LINE = "\uFFFE";

    private final Rows rows;
    private final Iterator<CsvRow> records;

    /**
     * @param skippedLines they need not be CSV
     * @param spaced whether a space after the delimiter belongs to it
     */
    CsvRecords(ImportText text, char delimiter, char quote, long skippedLines, boolean spaced) throws IOException {
        if (delimiter == quote) {
            throw new CliException("the delimiter and the quote must differ");
        }
        text.skipLines(skippedLines);
        rows = new Rows(text, skippedLines, spaced);
        records = CsvReader.builder().fieldSeparator(delimiter).quoteCharacter(quote).skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE).missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .trimWhitespacesAroundQuotes(true).maxBufferSize(MAX_ROW_CHARS)
                .build(rows, new Ended(text.reader())).iterator();
    }

    /** Empty after the last one. */
    Optional<CsvRow> next() throws IOException {
        try {
            if (!records.hasNext()) {
                return Optional.empty();
            }
            CsvRow row = records.next();
            String last = row.cells().isEmpty() ? null : row.cells().getLast();
            if (last == null || !last.endsWith(LAST_LINE) || records.hasNext()) {
                return Optional.of(row);
            }
            if (!last.equals(LAST_LINE)) {
                throw new CliException("line " + row.line() + " has a quote without an end, or the file is cut off");
            }
            return Optional.empty();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CsvParseException e) {
            if (e.getCause() instanceof CliException ours) {
                throw ours;
            }
            throw e.getMessage().contains("after closing quote") ? new CliException("line " + rows.line()
                    + " has text behind a closing quote; double the quotes within a cell, or give --quote none") : rows.tooLong();
        }
    }

    private static final class Rows extends AbstractBaseCsvCallbackHandler<CsvRow> {

        private final ImportText text;
        private final long skippedLines;
        private final boolean spaced;
        private List<String> cells = List.of();
        private long chars;

        Rows(ImportText text, long skippedLines, boolean spaced) {
            this.text = text;
            this.skippedLines = skippedLines;
            this.spaced = spaced;
        }

        @Override
        protected void handleBegin(long line) {
            cells = new ArrayList<>();
            chars = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            chars += length;
            if (chars > MAX_ROW_CHARS || index == MAX_CELLS) {
                throw tooLong();
            }
            int space = spaced && index > 0 && !quoted && length > 0 && buffer[offset] == ' ' ? 1 : 0;
            String cell = new String(buffer, offset + space, length - space);
            if (cell.indexOf(0) >= 0) {
                throw text.noText(line());
            }
            cells.add(cell.isEmpty() && !quoted ? null : cell);
        }

        @Override
        protected CsvRow buildRecord() {
            return new CsvRow(line(), cells);
        }

        long line() {
            return skippedLines + getStartingLineNumber();
        }

        CliException tooLong() {
            return new CliException("the row in line " + line() + " has more than " + (MAX_ROW_CHARS >> 20) + " MiB or "
                    + MAX_CELLS + " cells; a quote may lack its end");
        }
    }

    private static final class Ended extends FilterReader {

        private final Reader end = new StringReader("\n" + LAST_LINE);

        Ended(Reader text) {
            super(text);
        }

        @Override
        public int read(char[] chars, int offset, int length) throws IOException {
            int count = super.read(chars, offset, length);
            return count < 0 ? end.read(chars, offset, length) : count;
        }
    }
}
