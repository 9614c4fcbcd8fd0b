package io.lazuli.database.query;

import io.lazuli.api.database.QueryApi.Column;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** A result as a workbook of Excel. A number that Excel would round is written as text, and no text is a formula. */
final class XlsxSheet implements Sheet {

    /** A sheet also has its head, and may have a last row that says what is cut off. */
    static final int MAX_ROWS = Worksheet.MAX_ROWS - 2;

    private static final int MAX_CELL_CHARS = 32_767;
    private static final String CUT_MARK = " [cut off]";
    private static final int MAX_DIGITS = 15;

    /** Excel's general format shows a longer number with an exponent. */
    private static final int MAX_GENERAL_CHARS = 11;
    private static final int FLUSH_CHARS = 1 << 18;
    private static final int CHARS_PER_CELL = 32;
    private static final int MIN_WIDTH = 18;
    private static final int TIME_WIDTH = 30;
    private static final Set<String> FLOATING = Set.of("real", "double precision");
    private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,15}(\\.\\d{1,30})?");
    private static final Pattern FINITE = Pattern.compile("-?\\d.*");

    /** Excel has milliseconds at most. Further digits are cut off, because rounding could lead to the next day. */
    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?: (\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,3})?)\\d{0,3}(\\+00)?)?");
    private static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);

    /** Excel counts a 29 February 1900. */
    private static final LocalDate FIRST_DAY = LocalDate.of(1900, 3, 1);

    /** What XML cannot hold, and the start of a text that looks like the escape for that. */
    private static final Pattern TO_ESCAPE =
            Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{FFFE}\\x{FFFF}]|_(?=x\\p{XDigit}{4})");

    private final List<Column> columns;
    private final Workbook book;
    private final Worksheet sheet;
    private int row;
    private long heldChars;
    private boolean shortened;

    XlsxSheet(List<Column> columns, OutputStream out) {
        this.columns = columns;
        book = new Workbook(out, "Lazuli", null);
        sheet = book.newWorksheet("Result");
        sheet.freezePane(0, 1);
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            text(i, column.name());
            sheet.style(row, i).bold().set();
            sheet.width(i, Math.max(column.name().length() + 2, column.kind().equals(Column.TIME) ? TIME_WIDTH : MIN_WIDTH));
        }
    }

    @Override
    public void add(List<String> cells) throws IOException {
        row++;
        for (int i = 0; i < cells.size(); i++) {
            String value = cells.get(i);
            if (value != null && !typed(i, value)) {
                text(i, value);
            }
            heldChars += CHARS_PER_CELL + (value == null ? 0 : value.length());
        }
        if (heldChars > FLUSH_CHARS) {
            sheet.flush();
            heldChars = 0;
        }
    }

    @Override
    public String finish(String cutOff) throws IOException {
        String all = shortened ? (cutOff + " Cells are cut off at the 32,767 characters that Excel allows.").strip() : cutOff;
        if (!all.isEmpty()) {
            row++;
            text(0, all);
            sheet.style(row, 0).bold().set();
        }
        book.finish();
        return all;
    }

    /** False if it must be text. */
    private boolean typed(int column, String value) {
        return switch (columns.get(column).kind()) {
            case Column.NUMBER ->
                    FLOATING.contains(columns.get(column).type()) ? floating(column, value) : decimal(column, value);
            case Column.TIME -> time(column, value);
            case Column.BOOLEAN -> {
                sheet.value(row, column, value.equals("t"));
                yield true;
            }
            default -> false;
        };
    }

    private boolean floating(int column, String value) {
        boolean finite = FINITE.matcher(value).matches();
        if (finite) {
            sheet.value(row, column, Double.valueOf(value));
        }
        return finite;
    }

    private boolean decimal(int column, String value) {
        if (!DECIMAL.matcher(value).matches() || new BigDecimal(value).stripTrailingZeros().precision() > MAX_DIGITS) {
            return false;
        }
        BigDecimal number = new BigDecimal(value);
        sheet.value(row, column, number);
        if (number.scale() > 0 || value.length() > MAX_GENERAL_CHARS) {
            sheet.style(row, column).format(number.scale() == 0 ? "0" : "0." + "0".repeat(number.scale())).set();
        }
        return true;
    }

    private boolean time(int column, String value) {
        Matcher parts = TIME.matcher(value);
        if (!parts.matches() || LocalDate.parse(parts.group(1)).isBefore(FIRST_DAY)) {
            return false;
        }
        double dayNanos = parts.group(2) == null ? 0 : LocalTime.parse(parts.group(2)).toNanoOfDay();
        sheet.value(row, column,
                ChronoUnit.DAYS.between(DAY_ZERO, LocalDate.parse(parts.group(1))) + dayNanos / Duration.ofDays(1).toNanos());
        sheet.style(row, column).format("yyyy-mm-dd" + (parts.group(2) == null ? "" : " hh:mm:ss.000")
                + (parts.group(3) == null ? "" : "\\+\\0\\0")).set();
        return true;
    }

    /** Shared strings would stay in memory. */
    private void text(int column, String value) {
        String kept = value;
        if (value.length() > MAX_CELL_CHARS) {
            int end = MAX_CELL_CHARS - CUT_MARK.length();
            kept = value.substring(0, Character.isLowSurrogate(value.charAt(end)) ? end - 1 : end) + CUT_MARK;
            shortened = true;
        }
        String escaped = TO_ESCAPE.matcher(kept).replaceAll(found -> "_x%04X_".formatted((int) found.group().charAt(0)));
        sheet.inlineString(row, column, escaped);
    }
}
