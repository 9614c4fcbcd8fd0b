package io.lazuli.database.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.Csv;
import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi.Column;
import io.lazuli.api.database.QueryApi.Format;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class SheetsTest {

    private static final Column TEXT = new Column("=name", "text", Column.TEXT);
    private static final Column NUMBER = new Column("n", "numeric", Column.NUMBER);

    @TempDir
    Path directory;

    @Test
    void csvTellsNullFromEmptyRunsNoFormulaAndSaysThatItIsCutOff() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Sheet sheet = new CsvSheet(List.of(TEXT, NUMBER), out);
        sheet.add(Arrays.asList("", null));
        sheet.add(List.of("=1+1", "-12345678901234567890.10"));
        sheet.add(Arrays.asList("é,\"\n;@x", "1"));
        sheet.finish("Cut off, alas.");
        assertEquals("\uFEFF'=name,n\r\n\"\",\r\n'=1+1,-12345678901234567890.10\r\n\"é,\"\"\n;'@x\",1\r\n\"Cut off, alas.\",\r\n",
                out.toString(StandardCharsets.UTF_8));
    }

    @Test
    void csvRunsNoFormulaBehindALineBreakAndGetsThroughLongRunsOfBlanks() {
        assertEquals("a\n'=1\r\n' \"@b\r'+c;\t'-d", Csv.withoutFormulas("a\n=1\r\n \"@b\r+c;\t-d"));
        for (String blank : List.of("\t", "\n", " ", "\"", "; \"")) {
            String text = "a;" + blank.repeat(1_000_000) + "b";
            assertTrue(text.equals(Csv.withoutFormulas(text)));
        }
    }

    @Test
    void aFileThatIsNotSentInTimeGivesBackItsPlaceAndCannotBeRead() throws Exception {
        CountDownLatch givenBack = new CountDownLatch(1);
        ResultFile file = new ResultFile(directory, Format.CSV, givenBack::countDown);
        file.begin(List.of(TEXT));
        Download download = file.finish("late", "");
        file.closeAfter(Duration.ofMillis(1));
        givenBack.await();
        assertThrows(IOException.class, () -> download.writeTo(OutputStream.nullOutputStream()));
    }

    @Test
    void xlsxHasNumbersOnlyWhereNoDigitIsLost() throws Exception {
        assertEquals(List.of("n:999999999999999", "inlineStr:9999999999999999", "n:-1.50", "n:1.5000000000000000",
                        "inlineStr:0.1234567890123456", "inlineStr:NaN"),
                cells(NUMBER, "999999999999999", "9999999999999999", "-1.50", "1.5000000000000000", "0.1234567890123456", "NaN"));
        assertEquals(List.of("n:0.30000000000000004", "n:1.0E100", "inlineStr:-Infinity"),
                cells(new Column("f", "double precision", Column.NUMBER), "0.30000000000000004", "1e+100", "-Infinity"));
        assertEquals(List.of("b:1", "b:0"), cells(new Column("b", "boolean", Column.BOOLEAN), "t", "f"));
    }

    @Test
    void xlsxHasTimesOnlyWhereExcelCanHoldThem() throws Exception {
        assertEquals(List.of("n:36526.0", "n:36526.5", "n:61.0", "inlineStr:1900-02-28", "inlineStr:10000-01-01 00:00:00",
                        "inlineStr:infinity", "inlineStr:2000-01-01 BC", "inlineStr:2000-01-01 12:00:00.5+00 BC"),
                cells(new Column("t", "date", Column.TIME), "2000-01-01", "2000-01-01 12:00:00+00", "1900-03-01",
                        "1900-02-28", "10000-01-01 00:00:00", "infinity", "2000-01-01 BC", "2000-01-01 12:00:00.5+00 BC"));
    }

    @Test
    void xlsxHasTimestampsAsDatesToTheMillisecond() throws Exception {
        List<String> cells = cells(new Column("t", "timestamp", Column.TIME), "2000-01-01 12:00:00.5",
                "2000-01-01 12:00:00.123456+00", "9999-12-31 23:59:59.999999");
        LocalDateTime dayZero = LocalDateTime.parse("1899-12-30T00:00");
        assertEquals(List.of("2000-01-01T12:00:00.500", "2000-01-01T12:00:00.123", "9999-12-31T23:59:59.999"),
                cells.stream().map(cell -> Double.parseDouble(cell.replace("n:", "")) * Duration.ofDays(1).toMillis())
                        .map(millis -> dayZero.plus(Duration.ofMillis(Math.round(millis))).toString()).toList());
    }

    @Test
    void xlsxShowsTheMillisecondsOfEveryTimestamp() throws Exception {
        cells(new Column("t", "timestamp", Column.TIME), "2000-01-01 12:00:00");
        try (ZipFile zip = new ZipFile(directory.resolve("saved.xlsx").toFile())) {
            String styles = new String(zip.getInputStream(zip.getEntry("xl/styles.xml")).readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(styles.contains("\"yyyy-mm-dd hh:mm:ss.000\""), styles);
        }
    }

    @Test
    void xlsxKeepsTextsAsTheyAre() throws Exception {
        assertEquals(List.of("inlineStr:=1+1", "inlineStr:", "inlineStr:a_x0001_<&\r\n😀", "inlineStr:_x005F_x0041_",
                        "inlineStr: 007 "),
                cells(TEXT, "=1+1", null, "", "a\1<&\r\n😀", "_x0041_", " 007 "));
    }

    @Test
    void xlsxSaysWhereItHasShortenedACell() throws Exception {
        List<String> cells = cells(TEXT, "x".repeat(32_767), "😀".repeat(16_384));
        assertEquals("inlineStr:" + "x".repeat(32_767), cells.get(0));
        assertEquals("inlineStr:" + "😀".repeat(16_378) + " [cut off]", cells.get(1));
        assertTrue(cells.get(2).contains("cut off at the 32,767 characters"), cells.get(2));
    }

    @Test
    void xlsxWritesItsRowsBeforeItsEnd() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Sheet sheet = new XlsxSheet(List.of(TEXT), out);
        Random random = new Random(1);
        for (int row = 0; row < 100_000; row++) {
            sheet.add(List.of(Long.toHexString(random.nextLong())));
        }
        int early = out.size();
        sheet.finish("");
        assertTrue(early > out.size() / 2, early + " of " + out.size());
    }

    /** The cells below the head, each with its type. The file begins twice, as after a change of the server. */
    private List<String> cells(Column column, String... values) throws Exception {
        Path saved = directory.resolve("saved.xlsx");
        try (ResultFile file = new ResultFile(directory, Format.XLSX, () -> { });
                OutputStream out = Files.newOutputStream(saved)) {
            file.begin(List.of(NUMBER));
            file.add(List.of("9".repeat(1 << 20)));
            file.begin(List.of(column));
            Arrays.stream(values).map(Collections::singletonList).forEach(file::add);
            Download download = file.finish("result", "");
            download.writeTo(out);
            assertEquals(1, directory.toFile().list().length);
        }
        try (ZipFile zip = new ZipFile(saved.toFile())) {
            NodeList all = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                    .parse(zip.getInputStream(zip.getEntry("xl/worksheets/sheet1.xml"))).getElementsByTagName("c");
            List<String> cells = new ArrayList<>();
            for (int i = 1; i < all.getLength(); i++) {
                Element cell = (Element) all.item(i);
                boolean preserves = cell.getElementsByTagName("t").item(0) instanceof Element text
                        && text.hasAttribute("xml:space");
                assertFalse(cell.getElementsByTagName("f").getLength() > 0);
                assertEquals(cell.getAttribute("t").equals("inlineStr"), preserves, "a text keeps its spaces");
                cells.add(cell.getAttribute("t") + ":" + cell.getTextContent());
            }
            return cells;
        }
    }
}
