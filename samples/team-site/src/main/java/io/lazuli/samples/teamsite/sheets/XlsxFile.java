package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads one sheet of a workbook. A formula gives the result that was saved with it. */
final class XlsxFile {
    private static final Logger LOG = LoggerFactory.getLogger(XlsxFile.class);
    /** A spreadsheet shows 15 digits. Those after them are noise. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);
    private static final int MAX_DECIMALS = 15;
    /** A difference such as 100.1 - 100 has its noise earlier. */
    private static final int MAX_RESULT_DECIMALS = 10;
    /** Also the empty cells, which the library makes room for. */
    private static final long MAX_AREA = 100_000_000;
    private static final int MAX_FORMAT_LENGTH = 255;
    /** That of 31 December 9999. */
    private static final int LAST_DAY = 2_958_465;
    private static final Pattern ERROR = Pattern.compile("#[A-Z/0_]+[!?]|#N/A");
    /** How a workbook spells a character that XML lacks. */
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private enum Look { NUMBER, DATE, TIME, DURATION, PERCENT, PADDED }

    /** @param digits how many a padded number has */
    private record Format(Look look, String sign, int digits) {
        private static final Pattern LITERAL = Pattern.compile("\"[^\"]*\"|\\[[^]]*]|[\\\\_*].|(?i:general)");
        private static final Pattern SIGN = Pattern.compile("\\[\\$([^-\\]]+)|\"([^\"]+)\"|(?<!\\[)(\\p{Sc})");

        static Format of(int id, String code) {
            String bare = LITERAL.matcher(code).replaceAll("").toLowerCase(Locale.ROOT);
            // The formats with these ids are dates in East Asia, and a file does not spell them out.
            boolean eastern = code.isEmpty() && (id >= 27 && id <= 36 || id >= 50 && id <= 58);
            Look look = code.startsWith("[h") ? Look.DURATION : eastern || bare.matches(".*([dy]|mmm).*") ? Look.DATE
                    : bare.matches(".*[hs].*") ? Look.TIME : bare.contains("%") ? Look.PERCENT
                    : bare.matches("0[0 -]*0") ? Look.PADDED : Look.NUMBER;
            return new Format(look, SIGN.matcher(code).results().flatMap(found -> Stream.of(1, 2, 3).map(found::group))
                    .filter(Objects::nonNull).map(String::strip).filter(Numbers::isCurrency).findFirst().orElse(""),
                    bare.replaceAll("[^0]", "").length());
        }
    }

    private final Map<Integer, Format> formats = new HashMap<>();

    private XlsxFile() {}

    static Sheet read(byte[] file, Options options) {
        try {
            XlsxCheck check = XlsxCheck.of(file);
            try (ReadableWorkbook book =
                    new ReadableWorkbook(new ByteArrayInputStream(file), new ReadingOptions(check.hasStyles(), true))) {
                Sheet sheet = new XlsxFile().choose(book, options);
                if (check.formulasWithoutResult() > 0) {
                    sheet.note("The workbook has " + Formats.count(check.formulasWithoutResult(), "formula") + " without a saved "
                            + "result, and such cells are empty here. Open the file in a spreadsheet and save it again.");
                }
                return sheet;
            }
        } catch (Refusal e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            LOG.info("A workbook cannot be read: {}", e.toString());
            throw damaged();
        }
    }

    static Refusal damaged() {
        return Refusal.invalid("The workbook is damaged, or of a rare kind. Open it in a spreadsheet." + SheetFile.ADVICE);
    }

    /** Without a wish, it is the first visible sheet that has a table. */
    private Sheet choose(ReadableWorkbook book, Options options) throws IOException {
        List<String> names = book.getSheets().map(sheet -> Typed.oneLine(sheet.getName())).toList();
        Optional<Long> wanted = options.number("sheet");
        if (wanted.isPresent()) {
            return read(book, names, (int) (long) wanted.filter(index -> index < names.size())
                    .orElseThrow(() -> Options.wrong("sheet")));
        }
        Sheet best = null;
        for (int index = 0; index < Math.min(names.size(), Sheet.MAX_HEAD_LINES) && (best == null || !isTable(best)); index++) {
            if (book.getSheet(index).orElseThrow().getVisibility() == SheetVisibility.VISIBLE) {
                Sheet sheet = read(book, names, index);
                best = best == null || isTable(sheet) || sheet.lines().size() > best.lines().size() ? sheet : best;
            }
        }
        return best == null ? read(book, names, 0) : best;
    }

    private static boolean isTable(Sheet sheet) {
        return sheet.lines().size() > Sheet.MAX_HEAD_LINES
                || sheet.lines().stream().filter(line -> line.filled() > 1).count() > 1;
    }

    private Sheet read(ReadableWorkbook book, List<String> names, int index) throws IOException {
        Sheet sheet = new Sheet(new Sheet.Source(Sheet.Format.XLSX, names, index, "", Separator.COMMA));
        if (names.size() > 1) {
            sheet.note("The workbook has " + names.size() + " sheets. Only “" + names.get(index) + "” is imported.");
        }
        int number = 0;
        int width = 1;
        long area = 0;
        try (var rows = book.getSheet(index).orElseThrow().openStream()) {
            for (var iterator = rows.iterator(); iterator.hasNext();) {
                var row = iterator.next();
                // Rows need not have numbers.
                number = Math.max(number + 1, row.getRowNum());
                width = Math.max(width, row.getCellCount());
                area += width;
                Sheet.require(area, MAX_AREA, "cells, with the empty ones that have a style");
                sheet.add(number, row.stream().map(this::cell).toList());
            }
        }
        return sheet;
    }

    private Cell cell(org.dhatim.fastexcel.reader.Cell cell) {
        return switch (cell == null ? null : cell.getValue()) {
            case null -> cell != null && cell.getType() == CellType.ERROR ? error(cell.getRawValue()) : Cell.EMPTY;
            case BigDecimal number -> number(cell, number.doubleValue());
            case Boolean truth -> Cell.of(truth ? "TRUE" : "FALSE");
            case String text when cell.getType() != CellType.STRING && ERROR.matcher(text).matches() -> error(text);
            case Object text -> Cell.of(ESCAPE.matcher(text.toString()).replaceAll(
                    escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16)))));
        };
    }

    private static Cell error(String text) {
        return Cell.fault("The cell has the error " + Typed.shortened(Typed.oneLine(text), MAX_FORMAT_LENGTH) + ".");
    }

    private Cell number(org.dhatim.fastexcel.reader.Cell cell, double value) {
        if (!Double.isFinite(value)) {
            return error("#NUM!");
        }
        Format format = formats.computeIfAbsent(Objects.requireNonNullElse(cell.getDataFormatId(), 0),
                id -> Format.of(id, Typed.shortened(Objects.toString(cell.getDataFormatString(), ""), MAX_FORMAT_LENGTH)));
        BigDecimal number = new BigDecimal(value, SHOWN_DIGITS)
                .setScale(cell.getType() == CellType.FORMULA ? MAX_RESULT_DECIMALS : MAX_DECIMALS, RoundingMode.HALF_UP);
        String plain = Formats.number(number);
        return switch (value < 0 && format.look() != Look.PERCENT || value > LAST_DAY && format.look() != Look.PADDED
                ? Look.NUMBER : format.look()) {
            case NUMBER -> new Cell(Cell.Kind.NUMBER, plain, format.sign());
            case PERCENT -> Cell.of(Formats.number(number.movePointRight(2)) + "%");
            case PADDED -> plain.length() < format.digits() && !plain.contains(".")
                    ? Cell.of("0".repeat(format.digits() - plain.length()) + plain) : new Cell(Cell.Kind.NUMBER, plain, "");
            case DATE -> {
                LocalDateTime moment = moment(cell);
                yield Cell.of(moment.toLocalDate() + (moment.toLocalTime().equals(LocalTime.MIDNIGHT) ? ""
                        : " " + moment.toLocalTime()));
            }
            case TIME -> Cell.of(moment(cell).toLocalTime().toString());
            case DURATION -> {
                Duration time = Duration.ofSeconds(Math.round(value * Duration.ofDays(1).toSeconds()));
                yield Cell.of(String.format(Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(),
                        time.toSecondsPart()));
            }
        };
    }

    /** To the nearest second. The library knows whether the workbook counts from 1900 or 1904. */
    private static LocalDateTime moment(org.dhatim.fastexcel.reader.Cell cell) {
        return cell.asDate().plus(500, ChronoUnit.MILLIS).truncatedTo(ChronoUnit.SECONDS);
    }
}
