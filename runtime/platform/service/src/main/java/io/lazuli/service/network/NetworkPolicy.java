package io.lazuli.service.network;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The stored rules for all networks of a cloud.
 *
 * @param publicPorts the ports that deployments may publish
 * @param closed what an owner has closed beside the nodes and {@link #METADATA_SERVICES}
 * @param projects only those that have their own network
 * @param imageRules of the other projects, where they hold only for images
 */
public record NetworkPolicy(List<PortRange> publicPorts, List<Destination> closed, Map<String, ProjectNetwork> projects,
        Map<String, ProjectNetwork> imageRules) {

    /** It knows no project. */
    public static final NetworkPolicy INITIAL = new NetworkPolicy(List.of(), List.of(), Map.of(), Map.of());

    /** Where providers hand out the credentials of a machine. The last is the first as NAT64 shows it. */
    public static final List<Destination> METADATA_SERVICES = Stream.of(
            "169.254.0.0/16", "100.100.100.200", "168.63.129.16", "192.0.0.192", "fd00:ec2::/32", "fd20:ce::254",
            "fd00:a9fe:a9fe::1", "fd00:c1::a9fe:a9fe", "fd00:42::42", "64:ff9b::a9fe:0/112")
            .map(text -> Destination.parse(text).orElseThrow()).toList();

    /** Every node has one. */
    public interface Source {

        /** The result has every acknowledged change. It fails while the store has no majority. */
        CompletionStage<NetworkPolicy> read();
    }

    public NetworkPolicy {
        publicPorts = List.copyOf(publicPorts);
        closed = List.copyOf(closed);
        projects = Map.copyOf(projects);
        imageRules = Map.copyOf(imageRules);
    }

    /** With the default project. */
    public int projectCount() {
        return projects.size() + imageRules.size();
    }

    /** The rules of any project; empty if it is not known. */
    public Optional<ProjectNetwork> find(String project) {
        return Optional.ofNullable(projects.getOrDefault(project, imageRules.get(project)));
    }
}
