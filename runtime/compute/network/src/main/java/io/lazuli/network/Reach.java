package io.lazuli.network;

import io.lazuli.api.Resource;
import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.gateway.PrivateGateway.Target;
import io.lazuli.host.PrivateName;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.HostPort;
import io.lazuli.network.names.Resolution;
import io.lazuli.network.names.ResolverFile;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.PortRange;
import io.lazuli.service.network.ProjectNetwork;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the code on this node reaches, from what the node knows at one time. Pure.
 *
 * @param nodes the addresses of all nodes' machines
 * @param own those of this machine
 * @param hosts the addresses of the services' hosts, by their names in lower case
 * @param defaultInUse whether the default project owns a deployment
 */
record Reach(NetworkPolicy policy, Set<InetAddress> nodes, Set<InetAddress> own, Map<String, List<InetAddress>> hosts,
        ResolverFile resolver, boolean defaultInUse, Entrances entrances) {

    /** For a cloud without standard ports. */
    Reach(NetworkPolicy policy, Set<InetAddress> nodes, Set<InetAddress> own, Map<String, List<InetAddress>> hosts,
            ResolverFile resolver, boolean defaultInUse) {
        this(policy, nodes, own, hosts, resolver, defaultInUse, Entrances.NONE);
    }

    /** The virtual address counts as a node's, whoever holds it. */
    Reach {
        nodes = Stream.concat(nodes.stream(), entrances.virtualIp().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** The project that need not leave anything to others. It is empty if there are several, or if none is known. */
    Optional<String> onlyProject() {
        if (policy.projectCount() > 2) {
            return Optional.empty();
        }
        List<String> all = Stream.concat(policy.projects().keySet().stream(), policy.imageRules().keySet().stream()).toList();
        List<String> counted = all.size() == 1 || defaultInUse ? all
                : all.stream().filter(name -> !name.equals(Resource.DEFAULT_PROJECT)).toList();
        return counted.size() == 1 ? Optional.of(counted.getFirst()) : Optional.empty();
    }

    /** Code of a project that has just lost its network runs on for a moment. It gains nothing by that. */
    ProjectNetwork of(Caller caller) {
        return caller.imageOnly() || policy.projects().containsKey(caller.project()) ? of(caller.project())
                : ProjectNetwork.OFFLINE;
    }

    private ProjectNetwork of(String project) {
        return policy.find(project).orElse(ProjectNetwork.OFFLINE);
    }

    List<Destination> closed() {
        return Stream.of(NetworkPolicy.METADATA_SERVICES.stream(), policy.closed().stream(),
                nodes.stream().map(address -> new Destination(AddressRange.of(address), PortRange.ALL)))
                .flatMap(Function.identity()).toList();
    }

    /**
     * Where the node passes a sandbox's connections on: to these services, to what is opened on its own loopback, and to the
     * entrances unless it is a build.
     */
    Set<InetSocketAddress> served(Caller caller, Set<HostPort> services, boolean build) {
        return Stream.concat(Stream.concat(destinationsOf(services), build ? Stream.empty() : entrances.all()),
                of(caller).opened().stream().map(one -> new InetSocketAddress(one.addresses().addressAt(0), one.ports().first()))
                        .filter(opened -> opened.getAddress().isLoopbackAddress()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The address that the node calls for a destination which it serves. */
    InetSocketAddress targetOf(InetSocketAddress destination, Set<HostPort> services) {
        return entrances.targetOf(destination, destinationsOf(services).anyMatch(destination::equals));
    }

    private Stream<InetSocketAddress> destinationsOf(Set<HostPort> services) {
        return services.stream().flatMap(service -> addressesOf(service.host()).stream()
                .map(address -> new InetSocketAddress(address, service.port())));
    }

    /** Where the code may connect beyond the cloud. It is empty if that is offline. */
    Optional<Predicate<InetSocketAddress>> egressOf(Caller caller) {
        ProjectNetwork rules = of(caller);
        return rules.isOffline() ? Optional.empty() : Optional.of(destination -> refusal(rules, destination).isEmpty());
    }

    /** Why the node must not connect there for code with these rules, in words that follow the address. */
    Optional<String> refusal(ProjectNetwork rules, InetSocketAddress destination) {
        Predicate<List<Destination>> hasIt = listed -> listed.stream().anyMatch(one -> one.contains(destination));
        // Such a call would come from loopback, so it is refused even where an owner has opened the port.
        if (isOfThisMachine(destination.getAddress())) {
            return Optional.of("belongs to the node's own machine");
        }
        if (hasIt.test(rules.opened())) {
            return Optional.empty();
        }
        if (hasIt.test(closed()) || destination.getAddress().isLinkLocalAddress()) {
            return Optional.of("is closed");
        }
        return rules.egress().filter(hasIt.negate()).map(listed -> "is beyond the project's egress");
    }

    boolean isOfThisMachine(InetAddress address) {
        return address.isLoopbackAddress() || address.isAnyLocalAddress() || own.contains(address);
    }

    boolean allows(Caller caller, Target target) {
        return target.project().equals(caller.project()) || of(target.project()).shared().contains(
                new ProjectNetwork.SharedPort(target.deployment(), target.role(), target.port(), caller.project()));
    }

    /** Whether a role of the owning project has a name for this caller. Otherwise the caller cannot tell that it exists. */
    boolean shows(Caller caller, String owner, PrivateName name) {
        return owner.equals(caller.project()) || of(owner).shared().stream().anyMatch(
                port -> allows(caller, new Target(owner, name.deployment(), name.role(), name.index(), port.port())));
    }

    /** For a name that is of no role. Queries can carry data, so none leaves a project that may reach nothing outside. */
    Resolution resolveOther(Caller caller, String name) {
        if (name.endsWith("." + PrivateName.domainOf(caller.deployment()))) {
            return Resolution.Other.UNKNOWN;
        }
        if (!addressesOf(name).isEmpty()) {
            return new Resolution.Found(addressesOf(name));
        }
        return of(caller).isOffline() ? Resolution.Other.UNKNOWN : Resolution.Other.FORWARDED;
    }

    private List<InetAddress> addressesOf(String host) {
        return hosts.getOrDefault(host.toLowerCase(Locale.ROOT), List.of());
    }
}
