package io.lazuli.meter.budget;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What budgets need of the fabric. All methods block. */
public interface Deployments {

    /** By name, without those that are being removed. */
    Map<String, Scale> all();

    /** Whether an update of it is under way and not paused. */
    boolean isUpdating(String deployment);

    void scale(String deployment, Map<String, Integer> counts);

    /** By name, the deployments that have a scale rule, and whether each is held. */
    Map<String, Boolean> holds();

    /** Keeps the roles that follow a scale rule at zero, or lets them follow it again. A count would pause their rules. */
    void hold(String deployment, boolean held);

    /** Stops the runs of its jobs. */
    void stopRuns(String deployment);

    /**
     * The numbers of instances by role, without jobs and without roles that follow a scale rule.
     *
     * @param createdAtMillis tells a deployment from an earlier one of its name
     */
    record Scale(long createdAtMillis, Map<String, Integer> counts) {

        /** The former counts of the roles that have no instances now. */
        Map<String, Integer> missingFrom(Scale former) {
            Map<String, Integer> missing = new TreeMap<>(former.createdAtMillis == createdAtMillis ? former.counts : Map.of());
            missing.entrySet().removeIf(role -> role.getValue() == 0 || !Objects.equals(counts.get(role.getKey()), 0));
            return missing;
        }

        /** 0 for each role that has instances. */
        Map<String, Integer> zeroed() {
            return counts.entrySet().stream().filter(role -> role.getValue() > 0)
                    .collect(Collectors.toMap(Map.Entry::getKey, role -> 0));
        }
    }
}
