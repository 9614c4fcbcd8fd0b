package io.lazuli.storage.partition.directory.queues;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.properties.AccessPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One queue as its account knows it.
 *
 * @param target where it moves to, if it is {@link State#MOVING}; otherwise empty. Once {@code partition} says that it has
 *     moved, it is there.
 */
public record DirectoryEntry(
        State state, PartitionId partition, Map<String, String> metadata, List<AccessPolicy> policies,
        Optional<PartitionId> target) {

    /**
     * Where a queue stands. A name can be used again once its entry is gone; the partition behind it is then another.
     *
     * <pre>
     * (none) --create--> CREATING --partition initialized--> LIVE --delete--> DELETING --partition destroyed--> (none)
     *                                                        |  ^
     *                                                        v  |
     *                                                       MOVING to another partition, then the entry names that, or not
     * </pre>
     */
    public enum State {
        CREATING(1),
        LIVE(2),
        DELETING(3),
        /** From format level 3 on. */
        MOVING(4);

        private final int code;

        State(int code) {
            this.code = code;
        }

        /** Part of stored rows: never change or reuse one. */
        int code() {
            return code;
        }

        static State ofCode(int code) {
            return switch (code) {
                case 1 -> CREATING;
                case 2 -> LIVE;
                case 3 -> DELETING;
                case 4 -> MOVING;
                default -> throw new IllegalStateException("no state of a queue has the code " + code);
            };
        }
    }

    public DirectoryEntry {
        metadata = Map.copyOf(metadata);
        policies = List.copyOf(policies);
    }

    /** One that does not move. */
    public DirectoryEntry(State state, PartitionId partition, Map<String, String> metadata, List<AccessPolicy> policies) {
        this(state, partition, metadata, policies, Optional.empty());
    }

    /** Whether it is there for clients, without a look at its partition. */
    public boolean exists() {
        return state == State.LIVE || state == State.MOVING;
    }

    DirectoryEntry in(State next) {
        return new DirectoryEntry(next, partition, metadata, policies);
    }

    DirectoryEntry movingTo(PartitionId next) {
        return new DirectoryEntry(State.MOVING, partition, metadata, policies, Optional.of(next));
    }

    /** Where it has moved to. */
    DirectoryEntry atTarget() {
        return new DirectoryEntry(State.LIVE, target.orElseThrow(), metadata, policies);
    }

    DirectoryEntry withMetadata(Map<String, String> next) {
        return new DirectoryEntry(state, partition, next, policies);
    }

    DirectoryEntry withPolicies(List<AccessPolicy> next) {
        return new DirectoryEntry(state, partition, metadata, next);
    }
}
