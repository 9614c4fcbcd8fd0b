package io.lazuli.meter.bill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.meter.MemoryCloud;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.MeterJson;
import io.lazuli.meter.UsageRow;
import io.lazuli.meter.Utc;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BillingTest {
    private static final long GIB = 1L << 30;
    private static final YearMonth NOVEMBER = YearMonth.of(2026, 11);
    private static final Owner SHOP = Owner.deployment("shop");
    private static final Owner PHOTOS = Owner.account("photos");
    private static final UsageKey EGRESS = new UsageKey(SHOP, Meter.EGRESS, "gateway", "");

    private final MemoryCloud cloud = new MemoryCloud();
    private final Billing billing = new Billing(cloud, cloud, cloud.clock);

    /** The example of the manual's page on bills. */
    @BeforeEach
    void useAllNovember() {
        Map.of(new UsageKey(SHOP, Meter.INSTANCES, "web", "512"), 3 * 3600L,
                new UsageKey(SHOP, Meter.TRANSACTIONS, "gateway", ""), 5000L,
                EGRESS, 2 * GIB,
                new UsageKey(PHOTOS, Meter.STORAGE, "blob", "hot"), 200 * GIB * 3600,
                new UsageKey(PHOTOS, Meter.TRANSACTIONS, "blob", "write"), 125L,
                new UsageKey(PHOTOS, Meter.TRANSACTIONS, "blob", "read"), 1234L)
                .forEach((key, perHour) -> cloud.use(key, perHour, "2026-11-01", 30));
        cloud.setTime("2026-11-11T00");
    }

    @Test
    void theBillIsTheOneWorkedOutFromTheDefaultSheet() {
        cloud.use(EGRESS, GIB, "2026-10-31", 1);
        cloud.use(EGRESS, GIB, "2026-12-01", 1);
        cloud.setTime("2026-12-02T00");
        assertEquals("""
                storage/blob 5 x 0 = 0.00
                storage/blob 195 x 0.02 = 3.90
                transactions 888480 x 0.004 = 0.36
                transactions/blob/write 90000 x 0.05 = 0.45
                egress 100 x 0 = 0.00
                egress 900 x 0.08 = 72.00
                egress 440 x 0.05 = 22.00
                instances 1080 x 0.04 = 43.20
                transactions/gateway 1000000 x 0 = 0.00
                transactions/gateway 2600000 x 0.40 = 1.04""", lines(""));
        assertEquals("142.95", bill("").total().toString());
        assertFalse(bill("").estimate());
    }

    @Test
    void theForecastOfSteadyUsageIsTheLaterBill() {
        for (String time : List.of("2026-11-01T03", "2026-11-11T07", "2026-11-11T07", "2026-11-30T23")) {
            cloud.setTime(time);
            assertEquals("142.95", bill("").forecast().toString(), time);
            assertTrue(bill("").estimate() && bill("").total().compareTo(bill("").forecast()) < 0);
        }
    }

    @Test
    void stepsGoOnAcrossAChangeOfPrices() {
        billing.setPrices(NOVEMBER.atDay(16), "currency USD\negress 0.10 per GiB, first 100 free, 0.01 above 1200");
        cloud.setTime("2026-12-02T00");
        assertEquals("""
                egress 100 x 0 = 0.00
                egress 620 x 0.08 = 49.60
                egress 480 x 0.10 = 48.00
                egress 240 x 0.01 = 2.40""", lines("egress"));
    }

    @Test
    void aMonthHasOneCurrencyWhoseSmallestUnitRoundsHalfUp() {
        String yen = "currency JPY\ninstances/*/512 1 per 864 hours";
        assertThrows(MeterException.class, () -> billing.setPrices(NOVEMBER.atDay(2), yen));
        billing.setPrices(NOVEMBER.atDay(1), yen);
        billing.setPrices(LocalDate.parse("2026-12-05"), yen);
        assertThrows(MeterException.class, () -> billing.removePrices(NOVEMBER.atDay(1)));
        cloud.setTime("2026-12-02T00");
        assertEquals("instances/*/512 2160 x 1 = 3", lines("instances"));
    }

    @Test
    void anOldBillOutlivesNewPricesNewTagsAndItsRows() {
        billing.tag(SHOP, List.of("Team = shop"));
        cloud.setTime("2026-12-01T00");
        assertThrows(MeterException.class, () -> billing.setPrices(NOVEMBER.atDay(30), "currency USD"));
        billing.setPrices(LocalDate.parse("2026-12-01"), "currency EUR");
        billing.tag(SHOP, List.of("team="));
        billing.tag(PHOTOS, List.of("team=media"));
        cloud.setTime("2026-12-02T00");
        billing.archive();
        cloud.rows.clear();
        cloud.setTime("2030-01-01T00");
        assertEquals(List.of(" 4.71", "shop 138.24"),
                bill("TEAM").groups().stream().map(group -> group.name() + " " + group.total()).toList());
        assertEquals(Map.of("account/photos", Map.of("team", "media")), billing.tags());
    }

    @Test
    void aClockThatJumpsAheadClosesNoMonthAndTheDefaultSheetIsStored() {
        cloud.clock.jumpAndHold(Instant.parse("2027-02-01T00:00:00Z").toEpochMilli());
        billing.archive();
        assertTrue(bill("").estimate());
        assertEquals(Set.of("prices"), cloud.documents.keySet());
    }

    @Test
    void chargesLargerThanADocumentAreKept() {
        IntStream.range(0, 9_000).forEach(i -> cloud.rows.add(new UsageRow(Utc.start(NOVEMBER.atDay(1)),
                new UsageKey(Owner.account("account" + i), Meter.INGRESS, "blob", ""), BigInteger.ONE)));
        cloud.setTime("2026-12-02T00");
        billing.archive();
        cloud.rows.clear();
        assertEquals(9_002, bill("").groups().size());
    }

    @Test
    void storedDocumentsStayReadable() {
        cloud.documents.putAll(Map.of(
                "prices", "{\"sheets\":{\"1970-01-01\":\"currency EUR\\negress 1 per GiB\"}}",
                "tags", "{\"owners\":{\"deployment/shop\":{\"2026-01\":{\"team\":\"a\"}}}}",
                "charges/2020-01", "part",
                "part", """
                {"month":"2020-01","estimate":false,"asOf":"2020-02-01T00:00:00Z","currency":"EUR","tags":{},"lines":[{"per":1,
                "owner":"account/a","item":"egress","from":"2020-01-01","quantity":"1","unit":"GiB","price":"1","amount":"1"}]}
                """));
        assertEquals("480.00", billing.charges(NOVEMBER).bill(new Scope("team=a"), "").total().toString());
        assertEquals(new Charges("2020-01", false, "2020-02-01T00:00:00Z", "EUR", Map.of(), List.of(
                new BillLine("account/a", "egress", "2020-01-01", BigDecimal.ONE, "GiB", BigDecimal.ONE, 1, BigDecimal.ONE)),
                null), billing.charges(YearMonth.of(2020, 1)));
    }

    @Test
    void usageIsAddedUpByDayAndTag() {
        billing.tag(PHOTOS, List.of("team=media"));
        UsageReport report = billing.usage(
                new UsageQuery(NOVEMBER.atDay(2), NOVEMBER.atDay(3), UsageQuery.Interval.DAY, new Scope("team=media"),
                        new Grouping("team", false)), Audience.ofAll(Payers.NONE));
        assertEquals(6, report.lines().size());
        assertEquals("{\"start\":\"2026-11-03\",\"group\":\"media\",\"meter\":\"transactions\",\"resource\":\"blob\","
                + "\"variant\":\"write\",\"quantity\":\"3000\",\"unit\":\"requests\"}",
                MeterJson.write(report.lines().getLast()));
    }

    private Bill bill(String byTag) {
        return billing.charges(NOVEMBER).bill(Scope.ALL, byTag);
    }

    private String lines(String item) {
        return billing.charges(NOVEMBER).lines().stream().filter(line -> line.item().startsWith(item))
                .map(line -> line.item() + " " + line.quantity().toPlainString() + " x " + line.price() + " = " + line.amount())
                .collect(Collectors.joining("\n"));
    }
}
