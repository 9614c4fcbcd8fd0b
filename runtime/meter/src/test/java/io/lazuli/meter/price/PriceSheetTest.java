package io.lazuli.meter.price;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.meter.MeterException;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PriceSheetTest {
    private static final long SEED = Long.getLong("lazuli.seed", System.nanoTime());
    private static final String DEFAULT = PriceVersions.initial().sheets().firstEntry().getValue();

    private final Random random = new Random(SEED);

    @BeforeAll
    static void printSeed() {
        System.out.println("-Dlazuli.seed=" + SEED);
    }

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
    void aDamagedSheetIsReadOrRefusedWithAMessage() {
        String alphabet = " ,/*#.-09es\n(\\";
        for (int round = 0; round < 300; round++) {
            int at = random.nextInt(DEFAULT.length());
            String damaged = new StringBuilder(DEFAULT)
                    .replace(at, at + random.nextInt(12), "" + alphabet.charAt(random.nextInt(alphabet.length()))).toString();
            try {
                assertFalse(PriceSheet.parse(damaged).prices().isEmpty());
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
