package io.lazuli.kernel;

import java.util.Optional;
import java.util.Set;

/**
 * The {@linkplain FormatLevel format levels} of a cloud in which a node can take part. Every member announces its own
 * as a cluster role, {@code formats=2-3}.
 */
public record FormatRange(int lowest, int highest) {

    /** The release {@code 78f5267}, beside which no later one can work; it announces nothing. */
    public static final FormatRange FIRST_RELEASE = new FormatRange(1, 1);

    private static final String ROLE = "formats=";

    public FormatRange {
        if (lowest < 1 || highest < lowest) {
            throw new IllegalArgumentException("format levels " + lowest + " to " + highest);
        }
    }

    public boolean contains(int level) {
        return lowest <= level && level <= highest;
    }

    /** Whether there is a level that both understand. */
    public boolean overlaps(FormatRange other) {
        return lowest <= other.highest && other.lowest <= highest;
    }

    /**
     * Why a node of this range cannot take part in a cloud of that level, and what to do; empty if it can.
     *
     * @param node the sentence's first words, for example {@code this node}
     */
    public Optional<String> refusal(String node, int cloudLevel) {
        if (contains(cloudLevel)) {
            return Optional.empty();
        }
        String levels = node + " understands the formats of level " + this + ", the cloud is at level " + cloudLevel;
        return Optional.of(levels + ": " + (highest < cloudLevel
                ? "it is too old; start it with the version of Lazuli that the cloud's other nodes run"
                : "it is too new; first bring every node of the cloud to a version in between"));
    }

    public String toClusterRole() {
        return ROLE + lowest + "-" + highest;
    }

    /** {@link #FIRST_RELEASE} if there is none among the roles. */
    public static FormatRange ofClusterRoles(Set<String> roles) {
        return roles.stream().filter(role -> role.startsWith(ROLE)).findFirst()
                .map(role -> role.substring(ROLE.length()).split("-"))
                .map(ends -> new FormatRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[1])))
                .orElse(FIRST_RELEASE);
    }

    @Override
    public String toString() {
        return lowest == highest ? Integer.toString(lowest) : lowest + " to " + highest;
    }
}
