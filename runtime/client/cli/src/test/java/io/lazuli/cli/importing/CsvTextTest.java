package io.lazuli.cli.importing;

import static io.lazuli.cli.importing.Samples.any;
import static io.lazuli.cli.importing.Samples.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** How a CSV file becomes names, types and values. */
class CsvTextTest {

    private final Random random = Samples.seeded();

    @Test
    void cellsSurviveEachDelimiterLineEndAndCharacterSet() throws IOException {
        for (int round = 0; round < 300; round++) {
            String delimiter = any(random, List.of(",", ";", "\t", "|"));
            String lineEnd = any(random, List.of("\n", "\r\n", "\r"));
            List<List<String>> rows = new ArrayList<>(List.of(List.of("a text", "b text", "c text")));
            StringBuilder text = new StringBuilder(random.nextBoolean() ? "" : "sep=" + delimiter + lineEnd)
                    .append(String.join(delimiter, "a", "b", "c"));
            for (int i = random.nextInt(5); i >= 0; i--) {
                List<String> row = Stream.concat(Stream.of("é"), Stream.generate(() -> random.nextInt(4) == 0 ? null
                        : Samples.text(random, 5, "x", "€ ", ",", ";", "\t", "\"", "\n", "\r\n", "\\")).limit(2)).toList();
                rows.add(row);
                text.append(lineEnd).append(row.stream().map(cell -> cell == null ? "" : cell.matches("[xé€\\\\]+") ? cell
                        : '"' + cell.replace("\"", "\"\"") + '"').collect(Collectors.joining(delimiter)));
            }
            Charset charset = any(random, List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE,
                    ImportText.WINDOWS));
            String mark = charset.equals(ImportText.WINDOWS) || random.nextBoolean() ? "" : "\uFEFF";
            assertEquals(rows, read((mark + text + lineEnd.repeat(random.nextInt(3))).getBytes(charset)), charset + " " + text);
        }
    }

    @Test
    void anyTextIsReadOrRefusedWithAMessage() throws IOException {
        for (int round = 0; round < 1_000; round++) {
            String text = Samples.text(random, 14, "a", "1", ",", ";", "\"", "\n", "\r", " ", "sep=", ".", "\0", "\uFFFE");
            try {
                assertEquals(1, read(text).stream().map(List::size).distinct().count(), text);
            } catch (CliException e) {
                assertTrue(e.getMessage().matches("(?s).*(line \\d|no rows|must differ).*"), e.getMessage());
            }
        }
    }

    @Test
    void numbersKeepTheirValueInEachSpelling() throws IOException {
        for (int round = 0; round < 300; round++) {
            BigDecimal number = BigDecimal.valueOf(random.nextLong() >> random.nextInt(18, 64), 2);
            String text = new DecimalFormat(any(random, List.of("0.00", "#,##0.00")),
                    DecimalFormatSymbols.getInstance(any(random, List.of(Locale.US, Locale.GERMANY)))).format(number);
            assertEquals("[[n numeric, m bigint], [" + number + ", 1]]", read("n;m\n" + text + ";1").toString());
        }
    }

    @Test
    void whatATypeWouldChangeStaysText() throws IOException {
        for (String cells : List.of("007", "1234567890123456", "+49", "01/02/2024", "1.234", "1,234", "2023-02-29", "1.2E+15",
                "-0", "192.168.100.200", "2024-01-01 10:00+01:00", "2024-01-01 10:00:00.1234567",
                "1.5\n1,5", "1\nn/a", "NULL")) {
            assertEquals("[[a text], [" + cells.replace("\n", "], [") + "]]", read("sep=;\na\n" + cells).toString());
        }
    }

    @Test
    void oneClearCellOrAnOptionDecidesForItsColumn() throws IOException {
        assertEquals("[[a date, b numeric], [2024-02-01, 1.234], [2024-2-13, 0.5]]",
                read("a;b\n01.02.2024;1,234\n13.2.2024;0,5").toString());
        assertEquals("[[a date, b numeric], [2024-01-02, 1234]]",
                read("a;b\n01/02/2024;1,234", "--dates=MDY", "--decimal=POINT").toString());
        assertEquals("[[a text, b real, c boolean], [1,5, 2.5, null], [null, null, TRUE]]",
                read("a;b;c\n1,5;2,5;\"\"\n-;-;TRUE", "--type=a=text", "--type=b=real", "--null=-").toString());
        assertEquals("[[column_1 text, column_2 text], [1, 2]]",
                read("1 2", "--no-header", "--text", "--delimiter= ").toString());
        assertEquals("[[a date, b numeric], [2024-2-1, 1.5E+03]]", read("a;b\n2024/2/1;1,5E+03").toString());
        assertRefused("--dates", () -> read("a\n01/02/2024", "--type=a=date"));
    }

    @Test
    void aGivenTypeLeavesTheServerNothingToGuess() throws IOException {
        for (String cell : List.of("01.02.2026 10:30", "01/02/26")) {
            String file = "at;n\n2026-01-02;1\n" + cell + ";2";
            assertRefused("line 3 is no ISO date, so it needs --dates", () -> read(file, "--type=at=timestamp(0)"));
            assertEquals(cell, read(file, "--type=at=timestamp", "--dates=DMY").getLast().getFirst());
        }
        assertEquals("[[a timestamptz, b date, c time], [2026-01-02 10:00+01, 2026-12-31, 10:30], [infinity, null, null]]",
                read("a;b;c\n2026-01-02 10:00+01;31.12.2026;10:30\ninfinity;;",
                        "--type=a=timestamptz", "--type=b=date", "--type=c=time").toString());
        assertRefused("line 3 is no number", () -> read("x;n\n1.234;1\n+5;2", "--type=x=numeric", "--decimal=COMMA"));
        assertEquals("1234", read("x;n\n5;1\n1.234;2", "--type=x=numeric", "--decimal=COMMA").getLast().getFirst());
    }

    @Test
    void rowsThatDoNotFitAreFilledOrNamed() throws IOException {
        assertEquals("[[a bigint, b bigint], [1, null], [2, 3]]", read("\na,b,\n1\n\n,,\n2,3,,\n,,\n").toString());
        assertEquals("[[a numeric], [1.5], [null], [2]]", read("a\n1,5\n\n2\n\n").toString());
        assertEquals("[[a bigint, b bigint], [1, 2]]", read("Sales, of May\n\na;b\n1;2").toString());
        assertEquals("[[a bigint, b bigint, column_3 bigint], [1, 2, 3]]", read("a,b\n1,2,3", "--extra-columns").toString());
        assertRefused("line 4 has 3 cells", () -> read("a,b\n\"1\n\",2\n1,2,3"));
        assertRefused("--skip 1", () -> read("Sales\na,b\n1,2"));
        assertRefused("line 3 has a quote without an end", () -> read("a,b\n1,2\n3,\"4\n5,6\n"));
        assertRefused("line 2 has text behind", () -> read("a,b\n\"1\" inch,2"));
        assertRefused("line 3 has a NUL or bytes", () -> read("a\n\303\251\n\351".getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void spacesStayUnlessTheHeaderHasThemToo() throws IOException {
        assertEquals(List.of("x", "y", " z"), read("a, b, c\nx, y, \" z\"").getLast());
        assertEquals(List.of("x", " y"), read("a,b\nx, y").getLast());
    }

    @Test
    void aTotalThatMakesAColumnTextIsNamed() throws IOException {
        CsvRecords records = new CsvRecords(new ImportText(new StringReader("n\n1\n2\n3\nTotal"), StandardCharsets.UTF_8),
                ',', '"', 0, false);
        assertEquals(List.of("The column n is text, because its cell in line 5 is no number or date."),
                CsvTable.of(records, ',', new CsvOptions()).notes());
    }

    @Test
    void aCommaWithinANumberNeverChangesIt() throws IOException {
        assertRefused("line 2 has more cells than line 1", () -> read("a,price,note\nx,112,50,\ny,7,"));
        assertEquals(List.of("x", "112", "50"), read("a,b,c\nx,112,50,\ny,7,8,").get(1));
        assertRefused("line 2 has a decimal comma", () -> read("a;b\n112,50;x\n$3;y", "--type=a=money"));
        assertEquals("112.50", read("a;b\n112,50;x\n3;y", "--type=a=money").get(1).getFirst());
        assertEquals(List.of("The column a reads the point of 1.234 as a decimal point; --decimal comma reads it as thousands."),
                notes("a,b\n1.234,0.5"));
    }

    @Test
    void versionsAndSeveralCurrenciesStayText() throws IOException {
        String file = "Version,Release,Conversion,Price\n1.9,1,0.5,1 €\n1.10,2,0.25,CHF 2";
        assertEquals(List.of("version text", "release bigint", "conversion numeric", "price text"), read(file).getFirst());
        assertEquals(List.of("The column version is text, because its header speaks of versions."), notes(file));
        assertEquals(List.of("release_score numeric", "app_version_no text"),
                read("release_score,App version no.\n7.5,1.10\n8.25,1.9").getFirst());
        assertEquals("version numeric", read(file, "--type=version=numeric").getFirst().getFirst());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"numeric(8,2)|1.500|1.0055|rounds numbers", "numeric(8)|7.0|0.5|rounds numbers",
        "money|$1.50|$1.005|rounds numbers", "real|1234.567|16777217|rounds numbers", "bigint|0|007|drops leading zeros",
        "double precision|0.30000000000000004|9007199254740993|rounds numbers",
        "date|2030-01-02 00:00|2030-01-02 10:30|drops the time of the day",
        "timestamp|2030-01-02 10:30+00|2030-01-02 10:30+01:00|ignores the offset from UTC",
        "timestamp(0) with time zone|2030-01-02 10:30:00.00+01|2030-01-02 10:30:00.05+01|rounds seconds"})
    void whatAGivenTypeChangesIsNamed(String type, String kept, String changed, String what) throws IOException {
        assertEquals(List.of("The type " + type + " of the column a " + what + ", first in line 3."),
                notes("a,b\n" + kept + ",x\n" + changed + ",y", "--type=a=" + type));
    }

    @ParameterizedTest
    @CsvSource({"BEGIN:VCARD,vCards", "\uFEFFbegin:vcard,vCards", "%PDF-1.7,PDF", "{\\rtf1,RTF", "<table>,HTML"})
    void anotherFormatIsNamed(String start, String cause, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("data.csv"), start + "\nFN:Ada\n");
        assertRefused(cause, () -> ImportFile.of(file));
    }

    @Test
    void anyHeadersGiveDifferentNamesThatFit() {
        assertEquals(List.of("unit_price", "id", "id_3", "id_2", "column_5", "xmin_2", "_2024", "größe"),
                SqlIdentifiers.ofColumns(List.of("Unit Price (€)", "id", "ID", "id_2", "", "xmin", "2024", "Größe")));
        for (int round = 0; round < 300; round++) {
            List<String> names = SqlIdentifiers.ofColumns(Stream.generate(
                    () -> Samples.text(random, 3, "a", "_2", " ", "\"", "𝒜".repeat(15), "é".repeat(31))).limit(12).toList());
            assertEquals(names.size(), Set.copyOf(names).size());
            assertFalse(names.stream().anyMatch(name -> name.isEmpty() || SqlIdentifiers.bytes(name) > SqlIdentifiers.MAX_BYTES),
                    names::toString);
        }
    }

    private static List<List<String>> read(String text, String... arguments) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8), arguments);
    }

    private static List<List<String>> read(byte[] file, String... arguments) throws IOException {
        return read(file, new ArrayList<>(), arguments);
    }

    /** The names with their types, and then the values for the server. */
    private static List<List<String>> read(byte[] file, List<String> notes, String... arguments) throws IOException {
        CsvOptions options = arguments.length == 0 ? new CsvOptions() : CommandLine.populateCommand(new CsvOptions(), arguments);
        Charset charset = ImportText.guess(new ByteArrayInputStream(file));
        CsvLayout layout = CsvLayout.of(ImportText.of(new ByteArrayInputStream(file), charset), options);
        CsvTable table = CsvTable.of(layout.read(ImportText.of(new ByteArrayInputStream(file), charset)),
                layout.delimiter(), options);
        List<List<String>> rows = new ArrayList<>(List.of(IntStream.range(0, table.names().size())
                .mapToObj(i -> table.names().get(i) + " " + table.columns().get(i).type()).toList()));
        CsvTable.Values values = table.values(layout.read(ImportText.of(new ByteArrayInputStream(file), charset)), options);
        for (Optional<List<String>> row = values.next(); row.isPresent(); row = values.next()) {
            rows.add(row.get());
        }
        notes.addAll(table.notes());
        notes.addAll(table.losses());
        return rows;
    }

    private static List<String> notes(String text, String... arguments) throws IOException {
        List<String> notes = new ArrayList<>();
        read(text.getBytes(StandardCharsets.UTF_8), notes, arguments);
        return notes;
    }
}
