package io.lazuli.meter.price;

import io.lazuli.service.usage.UsageKey;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A currency, and prices by item. */
public record PriceSheet(Currency currency, Map<String, Price> prices) {

    /** Throws a {@link MeterException} that names the wrong line. */
    public static PriceSheet parse(String text) {
        return new PriceSheetParser().parse(text);
    }

    /** Whether it has an item that versions without workflows cannot read. */
    public boolean namesWorkflows() {
        return prices.keySet().stream().anyMatch(item -> item.matches("(storage|transactions)/workflow(/.*)?"));
    }

    /** Whether it has an item that versions without databases cannot read. */
    public boolean namesDatabases() {
        return prices.containsKey("storage/database");
    }

    /** Whether it has an item that versions without private and public ports cannot read. */
    public boolean namesPorts() {
        return prices.keySet().stream().anyMatch(item -> item.matches("(transactions|ingress|egress)/ports"));
    }

    /** Whether it has an item that versions without images cannot read. */
    public boolean namesImages() {
        return prices.containsKey("storage/image");
    }

    /** Whether it has an item that versions without volumes cannot read. */
    public boolean namesVolumes() {
        return prices.containsKey("storage/volume");
    }

    /** The price of the most specific item. What no item covers costs nothing. */
    public Price priceOf(UsageKey key) {
        String meter = key.meter().id();
        String resource = meter + "/" + key.resource();
        return Stream.of(resource + "/" + key.variant(), resource, meter + "/*/" + key.variant(), meter)
                .map(prices::get).filter(Objects::nonNull).findFirst()
                .orElseGet(() -> new Price(meter, PriceUnit.of(key.meter()).getFirst(), 1,
                        List.of(new Price.Step(BigDecimal.ZERO, BigDecimal.ZERO))));
    }
}
