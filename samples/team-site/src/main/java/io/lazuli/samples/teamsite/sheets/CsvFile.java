package io.lazuli.samples.teamsite.sheets;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.lists.Amount;
import io.lazuli.samples.teamsite.lists.Values;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the text of a CSV file. */
final class CsvFile {
    private static final int SAMPLE_RECORDS = 50;
    private static final int MAX_FIELD_LENGTH = 1 << 20;
    /** The library accepts a quote without an end. Such a quote swallows this line, which is added to the text. */
    private static final String END = "\uFFFE";
    private static final Pattern SEPARATOR_LINE = Pattern.compile("(?i)\"?sep=([\t;,|])\"?[\t;,]*(?=[\r\n])");
    private static final Pattern TIGHT_COMMA = Pattern.compile(",\\S");

    private CsvFile() {}

    static Sheet read(String whole, Charset charset, Options options) {
        Matcher named = SEPARATOR_LINE.matcher(whole);
        boolean hasName = named.lookingAt();
        String text = whole.substring(hasName ? named.end() : 0) + "\n" + END;
        Separator separator = options.choice("separator", Separator.class).or(() -> Stream.of(Separator.values())
                .filter(one -> hasName && one.character() == named.group(1).charAt(0)).findFirst()).orElseGet(() -> guess(text));
        Sheet sheet = new Sheet(new Sheet.Source(Sheet.Format.CSV, List.of(), 0, charset.name(), separator));
        int line = 0;
        boolean ended = false;
        try {
            for (CsvRecord record : reader(text, separator)) {
                line = (int) record.getStartingLineNumber();
                ended = record.getField(0).equals(END);
                sheet.add(line, record.getFields().stream().map(field -> Cell.of(CsvOutput.unguarded(field))).toList());
            }
        } catch (CsvParseException e) {
            throw Refusal.invalid((line == 0 ? "The first row" : "The row after line " + line) + " is no CSV. A quotation mark "
                    + "within a cell must be doubled, and the cell must stand between two more. A row can have "
                    + Sheet.MAX_COLUMNS + " cells, each of " + Formats.count(Values.MAX_LONG_TEXT_LENGTH) + " characters.");
        }
        if (!ended) {
            throw Refusal.invalid("A quotation mark in line " + line + " has no end. The file may be cut off.");
        }
        return sheet;
    }

    private static CsvReader<CsvRecord> reader(String text, Separator separator) {
        return CsvReader.builder().fieldSeparator(separator.character())
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE).missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(MAX_FIELD_LENGTH).trimWhitespacesAroundQuotes(separator != Separator.TAB).ofCsvRecord(text);
    }

    private static Separator guess(String text) {
        Separator best = Separator.NONE;
        double bestFit = 0;
        for (Separator separator : Separator.values()) {
            double fit = fit(text, separator);
            if (fit > bestFit) {
                best = separator;
                bestFit = fit;
            }
        }
        return best == Separator.COMMA && isOneColumn(text) ? Separator.NONE : best;
    }

    /** Grows with the share of rows that have several cells, and with that of rows that have equally many. */
    private static double fit(String text, Separator separator) {
        List<Integer> widths = new ArrayList<>();
        try {
            reader(text, separator).stream().filter(record -> !Cell.of(String.join(",", record.getFields())).isEmpty())
                    .limit(SAMPLE_RECORDS).forEach(record -> widths.add(record.getFieldCount()));
        } catch (CsvParseException e) {
            // Quotes do not fit this separator, which counts against it.
            widths.addAll(Collections.nCopies(SAMPLE_RECORDS, 1));
        }
        Collection<Long> counts = widths.stream().filter(width -> width > 1)
                .collect(Collectors.groupingBy(width -> width, Collectors.counting())).values();
        long several = counts.stream().mapToLong(Long::longValue).sum();
        // Below a single heading, a few cells may have such a character by chance.
        boolean chance = several == 0 || widths.getFirst() == 1 && several * 2 < widths.size() && widths.size() < SAMPLE_RECORDS;
        return chance ? 0 : (several + Collections.max(counts)) / (double) widths.size();
    }

    /** Such as "Lovelace, Ada" below the heading "Name", or "112,50" below "Price". */
    private static boolean isOneColumn(String text) {
        List<String> lines = text.lines().limit(SAMPLE_RECORDS).toList();
        return !lines.getFirst().contains(",") && !lines.get(1).isBlank()
                && lines.stream().noneMatch(line -> TIGHT_COMMA.matcher(line).find() && Amount.read(line, true).isEmpty());
    }
}
