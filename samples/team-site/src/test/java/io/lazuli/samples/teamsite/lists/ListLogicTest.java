package io.lazuli.samples.teamsite.lists;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Seeded;
import io.lazuli.samples.teamsite.base.Typed;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListLogicTest {

    private static final Column TITLE = new Column(1, "Title", ColumnType.TEXT, true, List.of(), "", 0, "");
    private static final Column SUM = new Column(2, "Sum", ColumnType.MONEY, false, List.of(), "EUR", 0, "");

    @ParameterizedTest
    @CsvSource({"1.50,1.5", "-0,0", "+7,7", ".5,0.5", "1e3,1000", "007,7"})
    void equalNumbersAreStoredAlike(String typed, String stored) {
        assertEquals(stored, Values.number(SUM, typed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,5,0", "12 34", "10²", "5 CHF", "5%", "1,0055", "NaN", "1.005", "1e99", "1e999999999", "٣"})
    void whatIsNoAmountIsRefusedWithItsColumn(String typed) {
        assertTrue(assertThrows(Refusal.class, () -> Values.number(SUM, typed)).getMessage().startsWith("Sum: "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"112,50|112.5", "1.234,50 €|1234.5", "1,234.50|1234.5", "1 234|1234", "-0,5|-0.5",
        "EUR 12,-|12", "1.234.567|1234567", "0,500|0.5", "1.5000|1.5"})
    void anAmountIsReadWithAPointOrAComma(String typed, String stored) {
        assertEquals(stored, Values.number(SUM, typed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"1.000|1000 or 1", "1,500|1500 or 1.5", "-12,345 €|-12345 or -12.3450"})
    void anAmountWithTwoReadingsIsRefusedWithBoth(String typed, String readings) {
        assertEquals("Sum: “" + typed + "” can be read in two ways. Write " + readings + ".",
                assertThrows(Refusal.class, () -> Values.number(SUM, typed)).getMessage());
    }

    @Test
    void noSpellingOfANumberGivesAnotherValue() {
        Random random = Seeded.random();
        for (int round = 0; round < 2_000; round++) {
            BigDecimal number = BigDecimal.valueOf(random.nextLong() >> random.nextInt(18, 64), random.nextInt(3));
            String typed = NumberFormat.getInstance(List.of(Locale.US, Locale.GERMANY, Locale.FRANCE, Locale.of("de", "CH"))
                    .get(round % 4)).format(number);
            try {
                assertEquals(0, number.compareTo(new BigDecimal(Values.number(SUM, typed))), typed);
            } catch (Refusal e) {
                assertTrue(typed.matches("-?\\d{1,3}[.,]\\d{3}"), e.getMessage());
            }
        }
    }

    @Test
    void onlyTheFieldsThatAPersonHasChangedCount() {
        RowEdit edit = RowEdit.of(List.of(TITLE, SUM), Map.of("c1", "a\r\nb", "was-c1", "a\nb", "c2", "5", "was-c2", "1"),
                column -> column.equals(TITLE) ? "changed by Bob" : "1");
        assertEquals(new RowEdit(Map.of(SUM, "5"), Map.of()), edit);
    }

    @Test
    void twoDifferentChangesOfOneFieldClashAndTwoEqualOnesDoNot() {
        Map<String, String> form = Map.of("c2", "5", "was-c2", "1");
        assertEquals(Map.of(SUM, "7"), RowEdit.of(List.of(SUM), form, column -> "7").clashes());
        assertEquals(new RowEdit(Map.of(), Map.of()), RowEdit.of(List.of(SUM), form, column -> "5"));
    }

    @Test
    void everyViewSurvivesItsAddress() {
        Random random = Seeded.random();
        for (int round = 0; round < 1_000; round++) {
            ViewSpec spec = new ViewSpec(List.of(), Typed.clean(Seeded.text(random)), 1 + random.nextInt(9), random.nextBoolean(),
                    random.nextInt(3), random.nextBoolean());
            for (int clauses = random.nextInt(4); clauses > 0; clauses--) {
                spec = spec.and(TITLE, Operator.values()[random.nextInt(Operator.values().length)],
                        Typed.oneLine(Seeded.text(random)));
            }
            assertEquals(spec, ViewSpec.parse(spec.query()));
        }
    }

    @Test
    void anyQueryIsReadOrRefused() {
        Random random = Seeded.random();
        for (int round = 0; round < 2_000; round++) {
            String query = List.of("sort=", "q=", "column=1&operator=IS&value=", "").get(random.nextInt(4)) + Seeded.text(random);
            try {
                ViewSpec spec = ViewSpec.parse(query);
                assertEquals(spec.query(), ViewSpec.parse(spec.query()).query());
            } catch (Refusal e) {
                assertEquals(400, e.status());
            }
        }
    }
}
