package io.lazuli.meter.project;

import io.lazuli.meter.HourlyUsage;
import io.lazuli.meter.UsageRow;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Who pays for what, as of one moment. What was used before an owner's first tenure is the default project's. Pure.
 *
 * @param tenures by owner, the oldest first
 * @param projects those that exist
 */
public record Payers(Map<String, List<Tenure>> tenures, Set<Payer> projects) {

    /** Of a cloud without projects. */
    public static final Payers NONE = new Payers(Map.of(), Set.of(Payer.DEFAULT));

    private record Counter(Instant hour, UsageKey key) {}

    public Optional<Payer> named(String project) {
        return projects.stream().filter(payer -> payer.project().equals(project)).findFirst();
    }

    /** That of a removed project is no valid name, so no grant and no request matches it. */
    public String nameOf(Payer payer) {
        return projects.contains(payer) ? payer.project() : payer.project() + " (removed)";
    }

    public String projectOf(String holding) {
        return nameOf(Payer.of(holding));
    }

    /** The holding that an owner is now, or was when it went. */
    public String holdingOf(String owner) {
        return payerOf(owner).holding(owner);
    }

    public boolean isLatest(String holding) {
        return holding.equals(holdingOf(Payer.ownerOf(holding)));
    }

    /** The holding before the latest one. */
    public Optional<String> formerHoldingOf(String owner) {
        List<Tenure> all = tenures.getOrDefault(owner, List.of());
        return all.isEmpty() ? Optional.empty()
                : Optional.of((all.size() == 1 ? Payer.DEFAULT : all.get(all.size() - 2).payer()).holding(owner));
    }

    /** The same usage, with holdings in the place of owners. */
    public HourlyUsage split(HourlyUsage usage) {
        if (tenures.isEmpty()) {
            return usage;
        }
        return (from, until, pages) -> {
            Map<Counter, BigInteger> passed = new HashMap<>();
            return usage.read(from, until,
                    page -> pages.accept(page.stream().flatMap(row -> shares(row, passed).stream()).toList()));
        };
    }

    Payer payerOf(String owner) {
        return tenures.containsKey(owner) ? tenures.get(owner).getLast().payer() : Payer.DEFAULT;
    }

    /**
     * Several rows make up one counter. In an hour in which a tenure begins they fill the shares one after the other.
     *
     * @param passed the sums of the rows before this one, for such hours
     */
    private List<UsageRow> shares(UsageRow row, Map<Counter, BigInteger> passed) {
        List<UsageRow> shares = new ArrayList<>();
        Counter counter = new Counter(row.hour(), row.key());
        BigInteger given = passed.getOrDefault(counter, BigInteger.ZERO);
        BigInteger end = given.add(row.quantity());
        Payer payer = Payer.DEFAULT;
        for (Tenure tenure : tenures.getOrDefault(row.key().owner().toString(), List.of())) {
            if (tenure.hour().isAfter(row.hour())) {
                break;
            }
            if (tenure.hour().equals(row.hour())) {
                BigInteger before = tenure.usedBefore().getOrDefault(Tenure.counterOf(row.key()), BigInteger.ZERO);
                BigInteger cut = before.min(end).max(given);
                shares.add(share(row, payer, cut.subtract(given)));
                given = cut;
                passed.put(counter, end);
            }
            payer = tenure.payer();
        }
        shares.add(share(row, payer, end.subtract(given)));
        shares.removeIf(share -> share.quantity().signum() == 0);
        return shares;
    }

    private static UsageRow share(UsageRow row, Payer payer, BigInteger quantity) {
        UsageKey key = row.key();
        Owner holding = new Owner(key.owner().kind(), payer.holding(key.owner().name()));
        return new UsageRow(row.hour(), new UsageKey(holding, key.meter(), key.resource(), key.variant()), quantity);
    }
}
