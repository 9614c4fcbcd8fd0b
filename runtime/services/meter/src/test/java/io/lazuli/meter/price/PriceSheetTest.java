package io.lazuli.meter.price;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.meter.MeterException;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.testsupport.TestSeed;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PriceSheetTest {
    private static final long SEED = TestSeed.get();
    private static final String DEFAULT = PriceVersions.initial().sheets().firstEntry().getValue();

    private final Random random = new Random(SEED);

    @Test
    void byteOrderMarkLineEndsTabsAndCaseDoNotMatter() {
        assertEquals(PriceSheet.parse(DEFAULT),
                PriceSheet.parse("\uFEFF" + DEFAULT.replace("\n", "\r\n").replace(" ", "\t").toUpperCase(Locale.ROOT)));
    }

    @Test
    void theDefaultSheetPricesWorkflowsWithItemsThatEarlierVersionsRead() {
        PriceSheet sheet = PriceSheet.parse(DEFAULT);
        assertEquals("transactions",
                sheet.priceOf(new UsageKey(Owner.account("shop"), Meter.TRANSACTIONS, "workflow", "write")).item());
        assertEquals(List.of(false, true, false),
                Stream.of("", "storage/workflow 1 per GiB-month", "instances/workflow 1 per hour")
                .map(line -> PriceSheet.parse(DEFAULT + line).namesWorkflows()).toList());
    }

    @Test
    void theDefaultSheetPricesDatabasesWithItemsThatEarlierVersionsRead() {
        UsageKey bytes = new UsageKey(Owner.database("shop"), Meter.STORAGE, "database", "");
        PriceSheet usual = PriceSheet.parse(DEFAULT);
        PriceSheet own = PriceSheet.parse(DEFAULT + "storage/database 1 per GiB-month");
        assertEquals(usual.prices().get("storage"), usual.priceOf(bytes));
        assertEquals("storage/database", own.priceOf(bytes).item());
        assertEquals(List.of(false, true), List.of(usual.namesDatabases(), own.namesDatabases()));
    }

    @Test
    void aMistakeIsNamedWithItsLine() {
        Map.of("egress 0,08 per GiB", "'0,08' is not a number", "egress -1 per GiB", "'-1' is not a number",
                "egres 1 per GiB", "must begin with", "storage/blobs 1 per GiB-month", "is no item",
                "egress 1 per GB", "must be GiB", "egress 1 per 0 GiB", "expected", "currency USD", "twice",
                "egress 1 per GiB, first 9 free, 2 above 9", "more than 9").forEach((line, cause) -> {
                    String message = assertThrows(MeterException.class, () -> PriceSheet.parse("currency EUR\n" + line))
                            .getMessage();
                    assertTrue(message.startsWith("line 2") && message.contains(cause), message);
                });
    }

    @Test
    void aTypedSheetIsStoredWithPlainNumbers() {
        assertEquals(DEFAULT, TypedSheet.stored(DEFAULT));
        Map.of("transactions 0.01 per request, first 1.000 free", "transactions 0.01 per request, first 1000 free",
                "Transactions 0,004 per 10,000 requests,first 1 000 000 free # 1,5",
                "Transactions 0.004 per 10000 requests,first 1000000 free # 1,5",
                "egress 1.234,50 per GiB, first 2,5 free, 0,05 above 1.000.000",
                "egress 1234.50 per GiB, first 2.5 free, 0.05 above 1000000",
                "instances/web/512 100 per hour", "instances/web/512 100 per hour",
                "egress 1,125 per GiB\r\ningress 0,5 per GiB", "egress 1.1250 per GiB\r\ningress 0.5 per GiB",
                "egress 1.125 per GiB\ringress 0.5 per GiB", "egress 1.1250 per GiB\ringress 0.5 per GiB")
                .forEach((typed, stored) -> {
                    assertEquals("currency EUR\n" + stored, TypedSheet.stored("currency EUR\n" + typed));
                    assertEquals(stored, TypedSheet.stored(stored));
                    assertFalse(PriceSheet.parse("currency EUR\n" + stored).prices().isEmpty());
                });
    }

    @Test
    void anAmbiguousNumberIsRefusedInATypedSheetAndKeepsItsMeaningInAStoredOne() {
        Map.of("egress 0.08 per GiB, first 1.000 free", "'1.000' can be read in two ways; write 1000 or 1",
                "egress 1.500 per GiB", "'1.500' can be read in two ways; write 1500 or 1.5",
                "egress 0.5 per GiB, 1,125 above 9", "'1,125' can be read in two ways; write 1125 or 1.1250")
                .forEach((line, cause) -> assertEquals("line 2 of the price sheet: " + cause,
                        assertThrows(MeterException.class, () -> TypedSheet.stored("currency EUR\r\n" + line)).getMessage()));
        YearMonth month = YearMonth.of(2030, 1);
        PriceVersions stored = new PriceVersions(
                new TreeMap<>(Map.of("1970-01-01", "currency EUR\ntransactions 1 per request, first 1.000 free")))
                .with(month.plusMonths(1).atDay(1), DEFAULT, month);
        assertEquals(1, stored.of(month).firstEntry().getValue().prices().get("transactions").steps().getLast().above()
                .intValueExact());
    }

    @Test
    void aDamagedSheetIsReadOrRefusedWithAMessage() {
        String alphabet = " ,/*#.-09es\n(\\";
        for (int round = 0; round < 300; round++) {
            int at = random.nextInt(DEFAULT.length());
            String damaged = new StringBuilder(DEFAULT)
                    .replace(at, at + random.nextInt(12), "" + alphabet.charAt(random.nextInt(alphabet.length()))).toString();
            try {
                assertFalse(PriceSheet.parse(TypedSheet.stored(damaged)).prices().isEmpty());
            } catch (MeterException e) {
                assertTrue(e.getMessage().contains("price sheet"), e.getMessage());
            }
        }
    }

    @Test
    void stepsCostWhatTheirUnitsCostOneByOne() {
        for (int round = 0; round < 300; round++) {
            int free = random.nextInt(1, 10);
            int above = free + random.nextInt(1, 10);
            int before = random.nextInt(25);
            int quantity = random.nextInt(25);
            Price price = PriceSheet.parse("currency EUR\negress 100 per GiB,first " + free + " free,1 above " + above)
                    .prices().get("egress");
            assertEquals(IntStream.range(before, before + quantity).filter(unit -> unit >= free)
                            .map(unit -> unit < above ? 100 : 1).sum(),
                    price.portions(BigDecimal.valueOf(before), BigDecimal.valueOf(quantity)).stream()
                            .mapToInt(portion -> portion.quantity().multiply(portion.price()).intValueExact()).sum());
        }
    }
}
