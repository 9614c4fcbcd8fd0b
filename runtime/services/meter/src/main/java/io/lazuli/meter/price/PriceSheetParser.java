package io.lazuli.meter.price;

import io.lazuli.meter.Inputs;
import io.lazuli.meter.MeterException;
import io.lazuli.service.usage.Meter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads one price sheet. Sheets are stored as text: what was accepted once must stay valid and keep its meaning. */
final class PriceSheetParser {
    static final int MAX_CHARS = 16 << 10;
    private static final Pattern PRICE = Pattern.compile("(\\S+) (\\S+) per (?:([1-9]\\d{0,11}) )?(\\S+?)s?");
    private static final Pattern FREE = Pattern.compile("first (\\S+) free");
    private static final Pattern STEP = Pattern.compile("(\\S+) above (\\S+)");
    private static final String CURRENCY = "currency ";
    private static final String SERVICES = "blob|queue|table";

    private final Map<String, Price> prices = new HashMap<>();
    private Currency currency;

    PriceSheet parse(String text) {
        require(text.length() <= MAX_CHARS, "a price sheet has at most " + MAX_CHARS + " characters");
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                read(lines.get(i).replaceFirst("#.*", "").replaceAll("[\\h\\uFEFF]+", " ").strip().toLowerCase(Locale.ROOT));
            } catch (MeterException e) {
                throw inLine(i, e.getMessage());
            }
        }
        require(currency != null, "the price sheet needs a line such as 'currency EUR'");
        return new PriceSheet(currency, Map.copyOf(prices));
    }

    static MeterException inLine(int index, String problem) {
        return MeterException.invalid("line " + (index + 1) + " of the price sheet: " + problem);
    }

    private void read(String line) {
        if (line.startsWith(CURRENCY)) {
            require(currency == null, "the currency is given twice");
            String code = line.substring(CURRENCY.length()).toUpperCase(Locale.ROOT);
            currency = Currency.getAvailableCurrencies().stream()
                    .filter(known -> known.getCurrencyCode().equals(code) && known.getDefaultFractionDigits() >= 0).findFirst()
                    .orElseThrow(() -> MeterException.invalid("'" + code + "' is not an ISO 4217 currency such as EUR"));
        } else if (!line.isEmpty()) {
            // A comma between digits stays in its number, and is reported there.
            Price price = price(List.of(line.split(" ?(,(?!\\d)|(?<!\\d),) ?", -1)));
            require(prices.put(price.item(), price) == null, "'" + price.item() + "' has a price already");
        }
    }

    private static Price price(List<String> clauses) {
        Matcher head = PRICE.matcher(clauses.getFirst());
        require(head.matches(), "expected 'ITEM PRICE per [COUNT] UNIT', such as 'transactions 0.01 per 10000 requests'");
        List<PriceUnit> units = PriceUnit.of(meterOf(head.group(1)));
        PriceUnit unit = units.stream().filter(known -> known.word().equalsIgnoreCase(head.group(4))).findFirst()
                .orElseThrow(() -> MeterException.invalid("the unit of '" + head.group(1) + "' must be "
                        + units.stream().map(PriceUnit::word).collect(Collectors.joining(" or "))));
        return new Price(head.group(1), unit, head.group(3) == null ? 1 : Long.parseLong(head.group(3)),
                steps(Inputs.plainDecimal(head.group(2)), clauses.subList(1, clauses.size())));
    }

    private static List<Price.Step> steps(BigDecimal basePrice, List<String> clauses) {
        List<Price.Step> steps = new ArrayList<>(List.of(new Price.Step(BigDecimal.ZERO, basePrice)));
        for (String clause : clauses) {
            Matcher free = FREE.matcher(clause);
            Matcher step = STEP.matcher(clause);
            Price.Step next;
            if (steps.size() == 1 && free.matches()) {
                steps.set(0, new Price.Step(BigDecimal.ZERO, BigDecimal.ZERO));
                next = new Price.Step(Inputs.plainDecimal(free.group(1)), basePrice);
            } else {
                require(step.matches(), "expected 'first QUANTITY free', then 'PRICE above QUANTITY'; found '" + clause + "'");
                next = new Price.Step(Inputs.plainDecimal(step.group(2)), Inputs.plainDecimal(step.group(1)));
            }
            require(next.above().compareTo(steps.getLast().above()) > 0,
                    "the quantity in '" + clause + "' must be more than " + steps.getLast().above().toPlainString());
            steps.add(next);
        }
        return List.copyOf(steps);
    }

    /** A misspelled item would silently cover nothing. */
    private static Meter meterOf(String item) {
        Meter meter = Meter.ofId(item.replaceFirst("/.*", "")).orElseThrow(() -> MeterException.invalid("'" + item
                + "' must begin with one of " + Arrays.stream(Meter.values()).map(Meter::id).collect(Collectors.joining(", "))));
        List<String> forms = switch (meter) {
            case INSTANCES -> List.of("/ROLE", "/(ROLE|*)/MIB");
            case STORAGE -> List.of("/(" + SERVICES + "|workflow|database|volume|image)", "/blob/(hot|cool|cold|archive)");
            case TRANSACTIONS -> List.of("/(" + SERVICES + "|workflow|gateway|ports)",
                    "/(" + SERVICES + "|*)/(read|list|write|delete|other)", "/workflow/(write|delete)");
            case INGRESS, EGRESS -> List.of("/(" + SERVICES + "|gateway|ports)");
        };
        String pattern = String.join("|", forms).replace("*", "\\*").replace("ROLE", "[a-z0-9-]+").replace("MIB", "[1-9]\\d*");
        require(item.matches(meter.id() + "(" + pattern + ")?"),
                "'" + item + "' is no item; after " + meter.id() + " may follow " + String.join(" or ", forms));
        return meter;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw MeterException.invalid(message);
        }
    }
}
