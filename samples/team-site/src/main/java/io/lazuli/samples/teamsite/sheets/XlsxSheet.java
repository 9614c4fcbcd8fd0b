package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Typed;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the cells of one sheet. A formula gives the result that was saved with it. */
final class XlsxSheet implements XlsxPackage.Visitor {
    /** A spreadsheet shows 15 digits. Those after them are noise. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);
    private static final int MAX_DECIMALS = 15;
    /** A smaller number would lose too many of its digits to {@link #MAX_DECIMALS}, and stays as it is. */
    private static final double MIN_ROUNDED = 0.001;
    /** A difference such as 100.1 - 100 has a run of nines or zeros between these decimals, and noise behind them. */
    private static final int RUN_START = 6;
    private static final int RUN_END = 10;
    private static final int MAX_WIDTH = 16_384;
    private static final int MAX_ERROR_LENGTH = 60;
    private static final Pattern WHOLE = Pattern.compile("-?\\d{1,40}");
    private static final Pattern LINK_FORMULA = Pattern.compile("(?i)\\s*HYPERLINK\\(\\s*\"([^\"#][^\"]*)\"\\s*[,)]");

    private final XlsxPackage parts;
    private final List<Cell> sharedStrings;
    private final List<XlsxFormat> styles;
    private final boolean from1904;
    private final Sheet sheet;
    private final XlsxRanges ranges = new XlsxRanges();
    private final XlsxText inline = new XlsxText();
    private final List<Cell> cells = new ArrayList<>();
    private Map<String, XlsxPackage.Relationship> related = Map.of();
    private int line;
    private int column;
    private boolean rowIsHidden;
    private String type = "";
    private XlsxFormat format = XlsxFormat.GENERAL;
    private String value = "";
    private boolean hasValue;
    private Optional<String> formula = Optional.empty();
    private int formulasWithoutResult;
    private int roundedNumbers;
    private int hiddenRows;
    private int lostLinks;
    private boolean lacksStyles;

    XlsxSheet(XlsxPackage parts, List<Cell> sharedStrings, List<XlsxFormat> styles, boolean from1904, Sheet.Source source) {
        this.parts = parts;
        this.sharedStrings = sharedStrings;
        this.styles = styles;
        this.from1904 = from1904;
        sheet = new Sheet(source);
    }

    Sheet read(String part) throws IOException {
        related = parts.relationships(part);
        parts.walk(part, this);
        Sheet whole = ranges.appliedTo(sheet);
        whole.note(formulasWithoutResult, "formula", "without a saved result, and such cells are empty here. "
                + "Open the file in a spreadsheet and save it again.");
        whole.note(roundedNumbers, "number", "with more decimals than a list keeps. Such numbers are rounded.");
        whole.note(hiddenRows, "row", "hidden or filtered out. Such rows are imported too.");
        whole.note(lostLinks, "link", "computed or leading into the workbook. Of such a link only the text is imported.");
        if (lacksStyles) {
            whole.note("The workbook lacks the formats of some cells. A date or an amount in such a cell is a plain number.");
        }
        List<String> types = related.values().stream().map(XlsxPackage.Relationship::type).toList();
        if (types.contains("comments") || types.contains("threadedComment")) {
            whole.note("Comments on cells are not imported.");
        }
        // Google Sheets gives each sheet a drawing, also an empty one.
        Optional<String> drawing = XlsxFile.target(related, "drawing");
        if (drawing.isPresent() && !parts.relationships(drawing.get()).isEmpty()) {
            whole.note("Charts and pictures are not imported.");
        }
        return whole;
    }

    @Override
    public void start(String name, UnaryOperator<String> attribute) {
        switch (name) {
            case "row" -> {
                // Rows and cells need not have numbers.
                line = Math.max(line + 1, number(attribute.apply("r")));
                column = -1;
                rowIsHidden = XlsxFile.isTrue(attribute.apply("hidden"));
            }
            case "c" -> {
                column = attribute.apply("r").isEmpty() ? column + 1 : XlsxRanges.Range.of(attribute.apply("r")).left();
                XlsxPackage.require(column < MAX_WIDTH);
                int style = number(attribute.apply("s"));
                lacksStyles |= style > 0 && style >= styles.size();
                format = style < styles.size() ? styles.get(style) : XlsxFormat.GENERAL;
                type = attribute.apply("t");
                value = "";
                hasValue = false;
                formula = Optional.empty();
            }
            case "mergeCell" -> ranges.merge(XlsxRanges.Range.of(parts.keep(attribute.apply("ref"))));
            case "hyperlink" -> {
                XlsxPackage.Relationship link = related.get(attribute.apply("id"));
                String place = attribute.apply("location");
                if (link == null) {
                    lostLinks++;
                } else {
                    ranges.link(XlsxRanges.Range.of(attribute.apply("ref")),
                            parts.keep(link.target() + (place.isEmpty() ? "" : "#" + place)));
                }
            }
            default -> { }
        }
    }

    private static int number(String attribute) {
        return attribute.isEmpty() ? 0 : Integer.parseInt(attribute);
    }

    @Override
    public void end(String name, String text) {
        inline.end(name, text);
        switch (name) {
            case "v" -> {
                value = text;
                hasValue = true;
            }
            case "f" -> formula = Optional.of(text);
            case "c" -> put(withLink(cell()));
            case "row" -> {
                hiddenRows += rowIsHidden && !cells.isEmpty() ? 1 : 0;
                sheet.add(line, cells);
                cells.clear();
            }
            default -> { }
        }
    }

    private void put(Cell cell) {
        if (!cell.isEmpty()) {
            Sheet.requireWidth(line, column + 1);
            cells.addAll(Collections.nCopies(Math.max(0, column + 1 - cells.size()), Cell.EMPTY));
            cells.set(column, cell);
        }
    }

    private Cell withLink(Cell cell) {
        Matcher link = LINK_FORMULA.matcher(formula.orElse(""));
        if (link.lookingAt()) {
            return cell.withLink(parts.keep(link.group(1)));
        }
        lostLinks += formula.orElse("").contains("HYPERLINK(") ? 1 : 0;
        return cell;
    }

    private Cell cell() {
        Cell text = inline.take();
        if (value.isBlank()) {
            formulasWithoutResult += formula.isPresent() && text.isEmpty() && !(hasValue && type.equals("str")) ? 1 : 0;
            return text;
        }
        return switch (type) {
            case "s" -> sharedStrings.get(Integer.parseInt(value.strip()));
            case "str", "inlineStr" -> XlsxText.cell(value);
            case "b" -> Cell.of(XlsxFile.isTrue(value) ? "TRUE" : "FALSE");
            case "e" -> error(value);
            case "d" -> moment(value.strip());
            default -> numeric(value.strip());
        };
    }

    private static Cell error(String text) {
        return Cell.fault("The cell has the error " + Typed.shortened(Typed.oneLine(text), MAX_ERROR_LENGTH) + ".");
    }

    /** A strict workbook has dates and times in ISO 8601. Excel writes a time with the noise of its binary fraction. */
    private Cell moment(String text) {
        String local = text.replaceFirst("Z$", "").replaceFirst("(\\.\\d{9})\\d+$", "$1").replaceFirst("^T", "");
        boolean onlyTime = local.matches("\\d\\d:.*");
        try {
            LocalDateTime moment = LocalDateTime.parse(onlyTime ? LocalDate.EPOCH + "T" + local
                    : local.contains("T") ? local : local + "T00:00");
            ChronoUnit unit = format.decimals() == 0 ? ChronoUnit.SECONDS : ChronoUnit.MILLIS;
            return XlsxFormat.cell(moment.plus(unit.getDuration().dividedBy(2)).truncatedTo(unit),
                    onlyTime || format.look() == XlsxFormat.Look.TIME && moment.getYear() < 1900);
        } catch (DateTimeParseException e) {
            // Such as a duration, or a time with an offset.
            return Cell.of(text);
        }
    }

    private Cell numeric(String text) {
        if (WHOLE.matcher(text).matches()) {
            // Programs write ids with more digits than a spreadsheet shows.
            return format.cell(new BigDecimal(text), from1904);
        }
        double binary;
        try {
            binary = Double.parseDouble(text);
        } catch (NumberFormatException e) {
            return error(text);
        }
        return Double.isFinite(binary) ? format.cell(withoutNoise(binary), from1904) : error("#NUM!");
    }

    private BigDecimal withoutNoise(double binary) {
        BigDecimal number = new BigDecimal(binary, SHOWN_DIGITS).stripTrailingZeros();
        if (format.look() != XlsxFormat.Look.NUMBER && format.look() != XlsxFormat.Look.PERCENT) {
            return number;
        }
        BigDecimal shorter = number.setScale(RUN_END, RoundingMode.HALF_UP).stripTrailingZeros();
        if (formula.isPresent() && shorter.scale() <= RUN_START) {
            roundedNumbers += shorter.signum() == 0 && number.signum() != 0 ? 1 : 0;
            return shorter;
        }
        if (number.scale() > MAX_DECIMALS && Math.abs(binary) >= MIN_ROUNDED) {
            roundedNumbers++;
            return number.setScale(MAX_DECIMALS, RoundingMode.HALF_UP);
        }
        return number;
    }
}
