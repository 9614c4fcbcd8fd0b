package io.lazuli.network;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MachineAddresses;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.network.names.ResolverFile;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.projects.Projects;
import io.lazuli.spec.instance.Tenancy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gathers what a {@link Reach} is made of, and keeps the last of each part for when it cannot be read. Any thread; blocks. */
final class ReachReader {

    private static final Logger LOG = LoggerFactory.getLogger(ReachReader.class);
    private static final long POLICY_TIMEOUT_SECONDS = 5;
    private static final long NODE_LIST_TIMEOUT_SECONDS = 20;
    private static final Duration NODE_LIST_INTERVAL = Duration.ofMinutes(1);
    private static final Duration OWNERSHIP_INTERVAL = Duration.ofMinutes(1);

    private final ServiceContext node;
    private final ClusterMembers members;
    private final Optional<StandardPorts> standardPorts;
    /** Also of the nodes that are down, since their machines may be up. */
    private final Map<String, List<String>> hostsByNode = new ConcurrentHashMap<>();
    private final Set<String> serviceHosts = ConcurrentHashMap.newKeySet();
    private final Map<String, List<InetAddress>> resolved = new ConcurrentHashMap<>();
    private final AtomicLong policyReads = new AtomicLong();
    private final AtomicReference<Map.Entry<Long, NetworkPolicy>> policy =
            new AtomicReference<>(Map.entry(0L, NetworkPolicy.INITIAL));
    private volatile long nodeListDueNanos;
    private volatile boolean nodesListed;
    private volatile long ownershipDueNanos;
    private volatile boolean defaultInUse = true;

    ReachReader(ServiceContext node) {
        this.node = node;
        this.members = new ClusterMembers(node.system());
        this.standardPorts = StandardPorts.of(node.config());
        this.nodeListDueNanos = node.machineClock().nanos();
        this.ownershipDueNanos = nodeListDueNanos;
    }

    /** Of two reads at the same time, the one that began later holds. */
    void readPolicy() throws IOException {
        long number = policyReads.incrementAndGet();
        try {
            policy.accumulateAndGet(Map.entry(number, node.require(NetworkPolicy.Source.class).read().toCompletableFuture().copy()
                    .orTimeout(POLICY_TIMEOUT_SECONDS, TimeUnit.SECONDS).join()),
                    BinaryOperator.maxBy(Map.Entry.comparingByKey()));
        } catch (CompletionException e) {
            throw new IOException("the rules of the networks cannot be read: " + Failures.cause(e), e);
        }
    }

    boolean knows(Tenancy tenancy) {
        NetworkPolicy known = policy.get().getValue();
        return (tenancy.network() ? known.projects() : known.imageRules()).containsKey(tenancy.project());
    }

    /** Reads all parts anew. It fails without the rules, or if the nodes that are down have never been listed. */
    Reach readAll() throws IOException {
        readPolicy();
        if (!nodesListed) {
            try {
                learn(node.require(Hooks.CloudNodes.class).list().toCompletableFuture().copy()
                        .orTimeout(NODE_LIST_TIMEOUT_SECONDS, TimeUnit.SECONDS).join());
            } catch (CompletionException e) {
                throw new IOException("the addresses of the nodes cannot be read: " + Failures.cause(e), e);
            }
        }
        readAddresses();
        return newest();
    }

    /** Learns in the background whether the default project owns a deployment. That matters only beside one other project. */
    void readOwnership() {
        if (policy.get().getValue().projectCount() == 2 && node.machineClock().nanos() - ownershipDueNanos >= 0) {
            ownershipDueNanos = node.machineClock().nanos() + OWNERSHIP_INTERVAL.toNanos();
            node.require(Projects.class).ownership().thenAccept(all -> defaultInUse = all.hasDefaultDeployment())
                    .exceptionally(failure -> {
                        LOG.debug("The deployments of the default project are not known", failure);
                        return null;
                    });
        }
    }

    /** Looks up those of these hosts that are new. */
    void addServices(Set<HostPort> services) {
        services.stream().map(service -> service.host().toLowerCase(Locale.ROOT)).forEach(host -> {
            serviceHosts.add(host);
            if (!resolved.containsKey(host)) {
                resolve(host);
            }
        });
    }

    /** Looks up all hosts again. */
    void readAddresses() {
        if (node.machineClock().nanos() - nodeListDueNanos >= 0) {
            nodeListDueNanos = node.machineClock().nanos() + NODE_LIST_INTERVAL.toNanos();
            node.require(Hooks.CloudNodes.class).list().thenAccept(this::learn).exceptionally(failure -> {
                LOG.debug("The nodes that are down are not known", failure);
                return null;
            });
        }
        hostsByNode.putAll(members.addresses());
        Stream.concat(nodeHosts(), serviceHosts.stream()).distinct().forEach(this::resolve);
        resolved.keySet().removeIf(host -> !serviceHosts.contains(host) && nodeHosts().noneMatch(host::equals));
    }

    private void learn(List<StatusApi.Node> all) {
        all.forEach(one -> hostsByNode.putIfAbsent(one.id(), one.endpoints().values().stream()
                .map(endpoint -> endpoint.replaceAll("^\\w+://|:[0-9]+(/.*)?$", "")).distinct().toList()));
        hostsByNode.keySet().retainAll(Stream.concat(all.stream().map(StatusApi.Node::id), members.addresses().keySet().stream())
                .collect(Collectors.toSet()));
        nodesListed = true;
    }

    private Stream<String> nodeHosts() {
        return hostsByNode.values().stream().flatMap(List::stream);
    }

    private void resolve(String host) {
        try {
            resolved.put(host, List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException e) {
            resolved.putIfAbsent(host, List.of());
            LOG.debug("{} keeps its last addresses: {}", host, e.getMessage());
        }
    }

    /** It asks nobody but the kernel. */
    Reach newest() {
        Set<InetAddress> own = Set.copyOf(MachineAddresses.own());
        Function<String, List<InetAddress>> addresses = host -> resolved.getOrDefault(host, List.of());
        return new Reach(policy.get().getValue(),
                Stream.concat(own.stream(), nodeHosts().map(addresses).flatMap(List::stream)).collect(Collectors.toSet()), own,
                serviceHosts.stream().collect(Collectors.toMap(Function.identity(), addresses)), ResolverFile.read(),
                defaultInUse, standardPorts.map(ports -> entrances(ports, addresses)).orElse(Entrances.NONE));
    }

    private Entrances entrances(StandardPorts ports, Function<String, List<InetAddress>> addresses) {
        return new Entrances(members.edgeHosts().map(addresses).flatMap(List::stream).collect(Collectors.toSet()),
                ports.virtualIp(), new NodeEndpoints(node).clientPorts().collect(Collectors.toSet()),
                addresses.apply(node.place().host()).stream().findFirst().filter(any -> node.place().hasRole(MemberFacts.EDGE)),
                StandardPorts.ingressPort(node.config()));
    }
}
