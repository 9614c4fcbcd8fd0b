package io.lazuli.fabric.api;

import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleOptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What code asks of its node, beside memory and CPU.
 *
 * @param sandbox whether it needs bubblewrap
 * @param architectures for which its image is stored; empty for other code
 */
public record NodeNeeds(boolean sandbox, boolean network, Optional<Set<String>> architectures, boolean subordinateIds) {

    /** Follows the name of a node in the reason why a copy waits. */
    public static final String UNSUITED = " cannot run its sandbox: ";

    private static final String OF_IMAGE = "can run the image";

    public static NodeNeeds of(InstanceSpec spec) {
        return of(spec.tenancy(), spec.options());
    }

    public static NodeNeeds of(Tenancy tenancy, RoleOptions options) {
        return options.hasImage() ? new NodeNeeds(false, true, Optional.of(options.image().manifests().keySet()), false)
                : new NodeNeeds(tenancy.sandbox(), tenancy.network(), Optional.empty(), false);
    }

    /** For copies that share a node. */
    public NodeNeeds and(NodeNeeds other) {
        Optional<Set<String>> common = Stream.of(architectures, other.architectures).flatMap(Optional::stream)
                .reduce((some, others) -> some.stream().filter(others::contains).collect(Collectors.toSet()));
        return new NodeNeeds(sandbox || other.sandbox, network || other.network, common, subordinateIds || other.subordinateIds);
    }

    /** For a move from a node with this support. The image, and the files of its volumes, may have several users there. */
    public NodeNeeds leaving(ImageSupport source) {
        return new NodeNeeds(sandbox, network, architectures, architectures.isPresent() && source.hasSubordinateIds());
    }

    /** An image goes to a node without subordinate ids only if no other takes it. */
    public boolean isLastResort(ImageSupport images) {
        return architectures.isPresent() && !images.hasSubordinateIds();
    }

    /** Leaves out the last resorts, unless all are. */
    public <N> List<N> preferred(List<N> nodes, Function<N, ImageSupport> images) {
        List<N> good = nodes.stream().filter(node -> !isLastResort(images.apply(node))).toList();
        return good.isEmpty() ? nodes : good;
    }

    /** Why a node that has reported this cannot run the code; empty if it can. */
    public String problem(String sandboxProblem, String networkProblem, ImageSupport images) {
        if (architectures.isPresent() && !images.problem().isEmpty()) {
            return images.problem();
        }
        if (architectures.isPresent() && !images.architecture().isEmpty()
                && !architectures.get().contains(images.architecture())) {
            return "its processor is " + images.architecture() + ", and the image is stored for "
                    + new TreeSet<>(architectures.get()) + "; deploy an image that has linux/" + images.architecture();
        }
        if (sandbox && !sandboxProblem.isEmpty()) {
            return sandboxProblem;
        }
        return network && !networkProblem.isEmpty() ? networkProblem : subordinateIds ? images.idsProblem() : "";
    }

    /** Whether this is the reason of a copy that waits because nodes cannot run it. */
    public static boolean isUnmet(String reason) {
        return reason.contains(UNSUITED) || reason.startsWith("no node " + OF_IMAGE);
    }

    /** Completes "no node …". */
    public String ability() {
        if (architectures.isPresent()) {
            return subordinateIds ? OF_IMAGE + " and keep the owners of its files" : OF_IMAGE;
        }
        return network ? "can run a sandbox with its own network" : "can run a sandbox";
    }
}
