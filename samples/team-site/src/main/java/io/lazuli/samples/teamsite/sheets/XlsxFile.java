package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a workbook, and one of its sheets. The libraries for that do not serve: those that stream read no strict workbook, and
 * believe each size and index in a file.
 */
final class XlsxFile {
    private static final Logger LOG = LoggerFactory.getLogger(XlsxFile.class);

    /** A sheet of cells. Those with only a chart do not count. */
    private record Tab(String name, String part, boolean visible) {}

    private final XlsxPackage parts;
    private final List<Tab> tabs = new ArrayList<>();
    private final List<Cell> sharedStrings = new ArrayList<>();
    private final List<XlsxFormat> styles = new ArrayList<>();
    private boolean from1904;
    private boolean hasChartSheet;

    private XlsxFile(XlsxPackage parts) {
        this.parts = parts;
    }

    static Sheet read(byte[] file, Options options) {
        try (XlsxPackage parts = new XlsxPackage(file)) {
            XlsxFile book = new XlsxFile(parts);
            book.readWorkbook();
            return book.choose(options);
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

    private void readWorkbook() throws IOException {
        if (parts.has("content.xml")) {
            throw Refusal.invalid("This is an OpenDocument file (.ods)." + SheetFile.ADVICE);
        }
        String main = target(parts.relationships(""), "officeDocument").orElse("xl/workbook.xml");
        if (main.endsWith(".bin")) {
            throw Refusal.invalid("This is a binary workbook (.xlsb)." + SheetFile.ADVICE);
        }
        Map<String, XlsxPackage.Relationship> related = parts.relationships(main);
        if (parts.has(main)) {
            parts.walk(main, (name, attribute) -> {
                from1904 |= name.equals("workbookPr") && isTrue(attribute.apply("date1904"));
                if (name.equals("sheet") && related.containsKey(attribute.apply("id"))) {
                    XlsxPackage.Relationship sheet = related.get(attribute.apply("id"));
                    hasChartSheet |= sheet.type().equals("chartsheet");
                    if (sheet.type().equals("worksheet")) {
                        tabs.add(new Tab(parts.keep(Typed.oneLine(attribute.apply("name"))), sheet.target(),
                                !attribute.apply("state").matches("hidden|veryHidden")));
                    }
                }
            });
        }
        if (tabs.isEmpty()) {
            throw Refusal.invalid(hasChartSheet ? "The workbook has only charts, and no sheet with cells."
                    : "This archive is no xlsx workbook. Unpack it, or open it in its program." + SheetFile.ADVICE);
        }
        for (String part : target(related, "sharedStrings").filter(parts::has).stream().toList()) {
            readSharedStrings(part);
        }
        for (String part : target(related, "styles").filter(parts::has).stream().toList()) {
            readStyles(part);
        }
    }

    static boolean isTrue(String attribute) {
        return attribute.equals("1") || attribute.equalsIgnoreCase("true");
    }

    static Optional<String> target(Map<String, XlsxPackage.Relationship> related, String type) {
        return related.values().stream().filter(one -> one.type().equals(type)).map(XlsxPackage.Relationship::target).findFirst();
    }

    private void readSharedStrings(String part) throws IOException {
        XlsxText runs = new XlsxText();
        parts.walk(part, new XlsxPackage.Visitor() {
            @Override
            public void start(String name, UnaryOperator<String> attribute) {}

            @Override
            public void end(String name, String text) {
                runs.end(name, text);
                if (name.equals("si")) {
                    sharedStrings.add(runs.take());
                    parts.keep(sharedStrings.getLast().text());
                }
            }
        });
    }

    private void readStyles(String part) throws IOException {
        Map<String, String> codes = new HashMap<>();
        Map<String, XlsxFormat> formats = new HashMap<>();
        parts.walk(part, new XlsxPackage.Visitor() {
            private boolean ofCells;

            @Override
            public void start(String name, UnaryOperator<String> attribute) {
                ofCells |= name.equals("cellXfs");
                if (name.equals("numFmt")) {
                    codes.put(parts.keep(attribute.apply("numFmtId")), parts.keep(attribute.apply("formatCode")));
                } else if (ofCells && name.equals("xf")) {
                    styles.add(formats.computeIfAbsent(parts.keep(attribute.apply("numFmtId")),
                            id -> XlsxFormat.of(id.isEmpty() ? 0 : Integer.parseInt(id), codes.getOrDefault(id, ""))));
                }
            }

            @Override
            public void end(String name, String text) {
                ofCells &= !name.equals("cellXfs");
            }
        });
    }

    /** Without a wish, it is the first visible sheet that has a table. */
    private Sheet choose(Options options) throws IOException {
        Optional<Long> wanted = options.number("sheet");
        if (wanted.isPresent()) {
            return sheet((int) (long) wanted.filter(index -> index < tabs.size()).orElseThrow(() -> Options.wrong("sheet")));
        }
        Sheet best = null;
        for (int index = 0; index < Math.min(tabs.size(), Sheet.MAX_HEAD_LINES) && (best == null || !isTable(best)); index++) {
            if (tabs.get(index).visible()) {
                Sheet sheet = sheet(index);
                best = best == null || isTable(sheet) || sheet.lines().size() > best.lines().size() ? sheet : best;
            }
        }
        return best == null ? sheet(0) : best;
    }

    private static boolean isTable(Sheet sheet) {
        return sheet.lines().size() > Sheet.MAX_HEAD_LINES
                || sheet.lines().stream().filter(line -> line.filled() > 1).count() > 1;
    }

    private Sheet sheet(int index) throws IOException {
        Sheet.Source source =
                new Sheet.Source(Sheet.Format.XLSX, tabs.stream().map(Tab::name).toList(), index, "", Separator.COMMA);
        Sheet sheet = new XlsxSheet(parts, sharedStrings, styles, from1904, source).read(tabs.get(index).part());
        if (tabs.size() > 1) {
            sheet.note("The workbook has " + tabs.size() + " sheets. Only “" + tabs.get(index).name() + "” is imported.");
        }
        if (hasChartSheet) {
            sheet.note("Sheets with only a chart are not imported.");
        }
        return sheet;
    }
}
