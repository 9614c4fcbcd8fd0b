package io.lazuli.meter.price;

import io.lazuli.meter.MeterException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Currency;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All price sheets of a cloud. No change reaches a month that has ended, and a month has one currency.
 *
 * @param sheets their texts, by the first day on which they apply
 */
public record PriceVersions(SortedMap<String, String> sheets) {

    /** The default sheet of this release, for all times. */
    public static PriceVersions initial() {
        try (InputStream in = Objects.requireNonNull(PriceVersions.class.getResourceAsStream("prices.txt"), "prices.txt")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return new PriceVersions(new TreeMap<>(Map.of(LocalDate.EPOCH.toString(), text)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The key of the sheet that applies on that day. */
    public String versionOn(LocalDate day) {
        return sheets.headMap(day.plusDays(1).toString()).lastKey();
    }

    /** The sheets of a month, by the first of its days on which they apply. */
    public NavigableMap<LocalDate, PriceSheet> of(YearMonth month) {
        NavigableMap<LocalDate, PriceSheet> applying = new TreeMap<>();
        month.atDay(1).datesUntil(month.plusMonths(1).atDay(1))
                .filter(day -> day.getDayOfMonth() == 1 || sheets.containsKey(day.toString()))
                .forEach(day -> applying.put(day, PriceSheet.parse(sheets.get(versionOn(day)))));
        return applying;
    }

    public PriceVersions with(LocalDate from, String sheet, YearMonth openMonth) {
        SortedMap<String, String> changed = copyForChange(from, openMonth);
        changed.put(from.toString(), sheet);
        return checked(changed);
    }

    public PriceVersions without(LocalDate from, YearMonth openMonth) {
        SortedMap<String, String> changed = copyForChange(from, openMonth);
        if (changed.remove(from.toString()) == null) {
            throw new MeterException(MeterException.Reason.NOT_FOUND, "no price sheet begins on " + from);
        }
        return checked(changed);
    }

    private SortedMap<String, String> copyForChange(LocalDate from, YearMonth openMonth) {
        if (from.isBefore(openMonth.atDay(1))) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    "the prices of past months cannot change; the earliest date is " + openMonth.atDay(1));
        }
        return new TreeMap<>(sheets);
    }

    private static PriceVersions checked(SortedMap<String, String> sheets) {
        Currency before = null;
        for (Map.Entry<String, String> version : sheets.entrySet()) {
            LocalDate from = LocalDate.parse(version.getKey());
            Currency currency = PriceSheet.parse(version.getValue()).currency();
            if (from.getDayOfMonth() != 1 && !currency.equals(before)) {
                throw new MeterException(MeterException.Reason.CONFLICT, "the currency would change from " + before + " to "
                        + currency + " on " + from + "; it can change only on the first of a month, such as "
                        + from.withDayOfMonth(1));
            }
            before = currency;
        }
        return new PriceVersions(sheets);
    }
}
