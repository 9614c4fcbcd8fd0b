package io.lazuli.storage.partition.repair;

import java.util.List;

/**
 * What was done to a queue, table or container of a recovered store, whose groups may be of different ages or empty.
 *
 * @param noun queue, table or container
 * @param groups where the directory expected what is missing, or where an adopted one was found
 * @param keys the ranges of keys that damage has hit, for people
 */
public record Repair(String noun, String account, String name, Outcome outcome, List<Integer> groups, List<String> keys) {

    /** Names of what is adopted begin so. */
    public static final String ADOPTED_PREFIX = "recovered";

    public enum Outcome {
        /** Nothing of its content is left. It exists and is empty. */
        EMPTY,
        /** Some of its keys are in no group, or were only partly copied. The others are served. */
        INCOMPLETE,
        /** Directory and groups disagreed on where it is. The newest rows are served. */
        REJOINED,
        /** Its rows were found but not its name, so it got a new one. */
        ADOPTED,
        /** Damage has hit its rows. Some may be missing, be older than the others, or be back after their deletion. */
        DAMAGED
    }

    public Repair(String noun, String account, String name, Outcome outcome, List<Integer> groups) {
        this(noun, account, name, outcome, groups, List.of());
    }

    public Repair {
        groups = groups.stream().distinct().sorted().toList();
    }
}
