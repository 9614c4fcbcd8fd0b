package io.lazuli.service;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.kernel.ports.Port;
import io.lazuli.service.usage.Meter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a {@link Service} is. Begin with {@link #named}.
 *
 * @param nodeRole of the nodes that run the service; empty for all nodes
 * @param backupItems the kinds for which {@link Service#start} registers a transfer
 * @param metered what the service's use is counted as
 */
public record Descriptor(String name, Stage stage, Optional<String> nodeRole, List<RowKind> rows, List<Port> ports,
        List<ItemKind> backupItems, List<Metered> metered) {

    /** Services start by stage, and within a stage in the order of the node's list. */
    public enum Stage {
        /** Keeps data or runs code. It may require what earlier services provide. */
        WORK,
        /** Lets clients in. It finds all that the services of the first stage have registered. */
        FRONT,
        /** Makes the node a member, whom the others ask at once for what it knows. It is too late to register anything. */
        JOIN
    }

    /** The meters that count one resource, which is a word of bills such as {@code queue}; {@code role} stands for any role. */
    public record Metered(String resource, Set<Meter> meters) {}

    /** A service of the first stage that runs on all nodes and declares nothing. */
    public static Descriptor named(String name) {
        return new Descriptor(name, Stage.WORK, Optional.empty(), List.of(), List.of(), List.of(), List.of());
    }

    public Descriptor at(Stage other) {
        return new Descriptor(name, other, nodeRole, rows, ports, backupItems, metered);
    }

    /** @param role one of the constants of {@link MemberFacts} */
    public Descriptor onlyOn(String role) {
        return new Descriptor(name, stage, Optional.of(role), rows, ports, backupItems, metered);
    }

    public Descriptor storing(RowKind... kinds) {
        return new Descriptor(name, stage, nodeRole, List.of(kinds), ports, backupItems, metered);
    }

    public Descriptor listeningOn(Port... own) {
        return new Descriptor(name, stage, nodeRole, rows, List.of(own), backupItems, metered);
    }

    public Descriptor backingUp(ItemKind... kinds) {
        return new Descriptor(name, stage, nodeRole, rows, ports, List.of(kinds), metered);
    }

    /** Adds one resource. */
    public Descriptor metering(String resource, Meter... meters) {
        List<Metered> more = Stream.concat(metered.stream(), Stream.of(new Metered(resource, Set.of(meters)))).toList();
        return new Descriptor(name, stage, nodeRole, rows, ports, backupItems, more);
    }

    public boolean runsOn(Set<String> nodeRoles) {
        return nodeRole.map(nodeRoles::contains).orElse(true);
    }
}
