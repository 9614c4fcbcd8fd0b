package io.lazuli.meter.bill;

import io.lazuli.meter.project.Payer;
import io.lazuli.meter.project.Payers;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The part of all usage that a caller may see, or that a budget counts.
 *
 * @param includes tests a holding, as {@link Payer} describes them
 */
public record Audience(Payers payers, Predicate<String> includes) {

    public static Audience ofAll(Payers payers) {
        return new Audience(payers, holding -> true);
    }

    public boolean covers(Scope scope, String holding, Map<String, String> tags) {
        return includes.test(holding) && scope.covers(Payer.ownerOf(holding), payers.projectOf(holding), tags);
    }
}
