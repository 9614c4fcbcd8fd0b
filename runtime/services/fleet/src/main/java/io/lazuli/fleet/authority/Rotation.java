package io.lazuli.fleet.authority;

import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The replacement of the CA, the master key and the admin token. No node takes a step before all have taken the one before, so
 * any two nodes accept each other at any time.
 *
 * @param idHash of the order's id, which gives the new admin token again
 * @param envelopes the new secrets, encrypted to each remaining node
 * @param nextSteps of those nodes
 */
record Rotation(String idHash, Map<String, String> envelopes, Map<String, Rotation.Step> nextSteps) {

    static final Rotation NONE = new Rotation("", Map.of(), Map.of());

    enum Step {
        TRUST_NEW("the nodes take the new keys"),
        REISSUE("the nodes get new certificates"),
        DROP_OLD("the nodes drop the old CA"),
        DONE("the master key changes");

        final String description;

        Step(String description) {
            this.description = description;
        }
    }

    static Rotation begin(String idHash, Map<String, String> envelopes) {
        return new Rotation(idHash, envelopes,
                envelopes.keySet().stream().collect(Collectors.toMap(node -> node, node -> Step.TRUST_NEW)));
    }

    boolean underWay() {
        return !idHash.isEmpty();
    }

    Step step() {
        return nextSteps.values().stream().min(Comparator.naturalOrder()).orElse(Step.DONE);
    }

    boolean awaits(String node) {
        return step() != Step.DONE && nextSteps.get(node) == step();
    }

    Rotation without(Set<String> gone) {
        Rotation rest = new Rotation(idHash, new TreeMap<>(envelopes), new TreeMap<>(nextSteps));
        rest.envelopes.keySet().removeAll(gone);
        rest.nextSteps.keySet().removeAll(gone);
        return rest;
    }

    /** It is unchanged if the step was that of another rotation, or was counted before. */
    Rotation taken(String node, Rotation seen) {
        if (!idHash.equals(seen.idHash) || !awaits(node) || step() != seen.step()) {
            return this;
        }
        Map<String, Step> steps = new TreeMap<>(nextSteps);
        steps.put(node, switch (step()) {
            case TRUST_NEW -> Step.REISSUE;
            case REISSUE -> Step.DROP_OLD;
            case DROP_OLD, DONE -> Step.DONE;
        });
        return new Rotation(idHash, envelopes, steps);
    }
}
