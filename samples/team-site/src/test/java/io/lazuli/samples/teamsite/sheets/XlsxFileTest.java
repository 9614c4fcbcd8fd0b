package io.lazuli.samples.teamsite.sheets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFCellStyle;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;

/** Apache POI writes and reads the workbooks here, as a second opinion. */
class XlsxFileTest {
    private static final String SHEET = "xl/worksheets/sheet2.xml";

    /** Has a cover, and then a table of one row. */
    private static byte[] workbook(boolean from1904) throws IOException {
        try (XSSFWorkbook book = new XSSFWorkbook()) {
            book.getCTWorkbook().getWorkbookPr().setDate1904(from1904);
            book.createSheet("Cover").createRow(0).createCell(0).setCellValue("Orders");
            XSSFSheet sheet = book.createSheet("Data");
            XSSFRow head = sheet.createRow(2);
            XSSFRow row = sheet.createRow(3);
            BiFunction<String, String, XSSFCell> add = (heading, format) -> {
                int index = Math.max(1, head.getLastCellNum());
                head.createCell(index).setCellValue(heading);
                XSSFCellStyle style = book.createCellStyle();
                style.setDataFormat(book.createDataFormat().getFormat(format));
                row.createCell(index).setCellStyle(style);
                return row.getCell(index);
            };
            add.apply("Name", "@").setCellValue("Ada_x000D_");
            add.apply("Day", "m/d/yy").setCellValue(LocalDate.of(2030, 1, 2));
            add.apply("Long", "[$-407]dddd\\, d\\. mmmm yyyy").setCellValue(LocalDate.of(2030, 1, 31));
            add.apply("Noise", "General").setCellValue(0.1 + 0.2);
            add.apply("Result", "0.0 \"days\"").setCellFormula("100.1-100");
            add.apply("Price", "#,##0.00\\ [$€-407];[Red]-#,##0.00").setCellValue(23.7881);
            add.apply("Code", "00000").setCellValue(1067);
            add.apply("Rate", "0%").setCellValue(0.19);
            add.apply("Time", "h:mm").setCellValue(0.4375);
            book.getCreationHelper().createFormulaEvaluator().evaluateAll();
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            book.write(file);
            return file.toByteArray();
        }
    }

    private static byte[] changed(String part, UnaryOperator<String> change) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(workbook(false)));
                ZipOutputStream out = new ZipOutputStream(file)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                out.putNextEntry(new ZipEntry(entry.getName()));
                out.write((entry.getName().equals(part) ? change.apply(text) : text).getBytes(StandardCharsets.UTF_8));
            }
        }
        return file.toByteArray();
    }

    @Test
    void cellsHaveTheValuesThatASpreadsheetShows() throws IOException {
        for (boolean from1904 : List.of(false, true)) {
            Reading read = Reading.of(workbook(from1904));
            assertEquals("Name TEXT|Day DATE|Long DATE|Noise NUMBER|Result NUMBER|Price MONEYEUR|Code TEXT|Rate TEXT|Time TEXT",
                    read.columns());
            assertEquals(List.of("Ada|2030-01-02|2030-01-31|0.3|0.1|23.79|01067|19%|10:30"), read.rows());
            assertEquals("The workbook has 2 sheets. Only “Data” is imported.", read.notes());
        }
        assertEquals(List.of("Orders"), Reading.of(workbook(false), "sheet", "0", "headings", "0").rows());
    }

    @Test
    void aFormulaWithAnErrorOrWithoutAResultIsNamed() throws IOException {
        assertEquals(List.of("4: Result: The cell has the error #DIV/0!."), Reading.of(changed(SHEET,
                xml -> xml.replaceFirst("<c r=\"F4\".*?</c>", "<c r=\"F4\" t=\"e\"><f>1/0</f><v>#DIV/0!</v></c>"))).rows());
        assertTrue(Reading.of(changed(SHEET, xml -> xml.replaceFirst("</f><v>[^<]*", "</f><v>"))).notes()
                .contains("1 formula without a saved result"));
    }

    @Test
    void aSmallFileCannotFillTheHeap() throws IOException {
        Reading.assertRefused("Unpacked", changed(SHEET,
                xml -> xml.replace("<sheetData>", "<sheetData>" + ("<x y='" + "z".repeat(100_000) + "'/>").repeat(1_100))));
        Reading.assertRefused("one value", changed(SHEET, xml -> xml.replace("<row ", "<row y='" + "z".repeat(2 << 20) + "' ")));
        Reading.assertRefused("damaged", changed(SHEET, xml -> xml.replaceFirst("t=\"s\"><v>\\d+", "t=\"s\"><v>2000000000")));
        Reading.assertRefused("damaged", changed(SHEET, xml -> xml.replace("\"B4\"", "\"ZZZZZZ4\"")));
        Reading.assertRefused("damaged", changed(SHEET, xml -> xml.substring(0, xml.indexOf("<c r=\"C4\""))));
        Reading.assertRefused("damaged", Arrays.copyOf(workbook(false), 1_000));
    }

    @Test
    void otherArchivesGetAdvice() throws IOException {
        for (Map.Entry<String, String> kind : Map.of("content.xml", "(.ods)", "list.csv", "Unpack it").entrySet()) {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            try (ZipOutputStream out = new ZipOutputStream(file)) {
                out.putNextEntry(new ZipEntry(kind.getKey()));
                out.write('a');
            }
            Reading.assertRefused(kind.getValue(), file.toByteArray());
        }
    }

    @Test
    void anExportHasTypedCellsAndNoFormula() throws IOException {
        TeamList list =
                new TeamList(1, null, "'A/B'", "", List.of(new Column(1, "Title", ColumnType.TEXT, true, List.of(), "", 0, ""),
                new Column(2, "Price", ColumnType.MONEY, false, List.of(), "EUR", 0, ""),
                new Column(3, "Day", ColumnType.DATE, false, List.of(), "", 0, "")));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Output output = new XlsxOutput(file, list);
        output.write(list, List.of(Map.of(1L, "first")));
        output.write(list, List.of(Map.of(1L, "=1+1", 2L, "1234.5", 3L, "2030-01-31")));
        output.finish();

        try (XSSFWorkbook book = new XSSFWorkbook(new ByteArrayInputStream(file.toByteArray()))) {
            List<XSSFCell> cells = Stream.of(0, 1, 2).map(book.getSheetAt(0).getRow(2)::getCell).toList();
            assertEquals(List.of(CellType.STRING, CellType.NUMERIC, CellType.NUMERIC),
                    cells.stream().map(XSSFCell::getCellType).toList());
            assertEquals(List.of("=1+1", "1,234.50 EUR", "2030-01-31"),
                    cells.stream().map(new DataFormatter(Locale.US)::formatCellValue).toList());
        }
        assertEquals("Title TEXT|Price MONEYEUR|Day DATE", Reading.of(file.toByteArray(), "currency", "USD").columns());
    }
}
