package io.lazuli.gateway.address;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.address.AddressPriority.Fitness;
import io.lazuli.gateway.feed.EdgeState;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.periodic.Periodic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An edge node's part in holding the virtual address. It writes its priority and its peers into a file that the machine's service
 * {@code lazuli-edge} has made for it. That service runs as root, and runs keepalived.
 */
public final class VirtualAddress {

    public static final RowKind ROWS =
            RowKind.documents(AddressPeers.DOCUMENT, new RowKind.Transient("each edge node adds itself again"));

    private static final Logger LOG = LoggerFactory.getLogger(VirtualAddress.class);
    private static final String HOOK_KEY = "lazuli.node.virtual-ip-hook";
    private static final String SERVICE_WARNING = "virtual-ip-service";
    /** The service takes a node for dead that has written nothing for 3 s. */
    private static final Duration CLAIM_INTERVAL = Duration.ofMillis(250);
    private static final Duration PEERS_INTERVAL = Duration.ofSeconds(1);
    /** The service may start after the node, and may restart. */
    private static final int MAX_FAILED_WRITES = 40;

    private final ServiceContext node;
    private final InetAddress address;
    private final Gateway gateway;
    private final EdgeState edge;
    private final String name;
    private final AddressPeers peers;
    private final AddressClaim claim;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile boolean awaitsRelease;
    private int failedWrites;

    private VirtualAddress(ServiceContext node, InetAddress address, Gateway gateway, EdgeState edge) {
        this.node = node;
        this.address = address;
        this.gateway = gateway;
        this.edge = edge;
        this.name = node.place().id().value();
        this.peers = new AddressPeers(node.documents());
        this.claim = new AddressClaim(name);
    }

    /** Registers the work with the node. Without an address, the node only proves its majority for load balancers. */
    public static void start(ServiceContext node, Optional<InetAddress> address, Gateway gateway, EdgeState edge) {
        StoreLease lease = new StoreLease(node.machineClock());
        edge.requireForMajority(lease::isHeld);
        if (address.isEmpty()) {
            AddressPeers peers = new AddressPeers(node.documents());
            node.repeat(new Periodic.OnEveryNode("store-lease", PEERS_INTERVAL, () -> lease.renewBy(peers::read)));
            return;
        }
        VirtualAddress own = new VirtualAddress(node, address.get(), gateway, edge);
        String text = address.get().getHostAddress();
        node.repeat(new Periodic.OnEveryNode("virtual-ip", CLAIM_INTERVAL, own::writeClaim));
        node.repeat(new Periodic.OnEveryNode("virtual-ip-peers", PEERS_INTERVAL, () -> lease.renewBy(own::readPeers)));
        TlsSettings.path(node.config(), HOOK_KEY).ifPresent(program -> node.repeat(new Periodic.OnEveryNode("virtual-ip-hook",
                CLAIM_INTERVAL, new AddressHook(program, text, own.name, own.claim::holds, () -> lease.renewBy(own::readPeers),
                        node.warnings(), node.machineClock()))));
        node.provide(Hooks.NodeTakenOut.class, left -> own.peers.remove(left).thenApply(stored -> null));
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(
                StatusApi.VirtualIp.TOPIC, () -> new StatusApi.VirtualIp.Share(own.claim.holds() ? text : "")));
        node.onStop(StopStage.YIELD, own::yieldAddress);
        node.metrics("virtual-ip",
                samples -> samples.flag("lazuli.gateway.virtual.ip", "1 while this node holds the address", own.claim.holds()));
    }

    private void readPeers() {
        SortedMap<String, String> stored = peers.read();
        if (node.formatLevel().hasReached(FormatLevel.STANDARD_PORTS)) {
            String own = UncheckedIo.get(() -> StandardPorts.ipv4Of(node.place().host())).getHostAddress();
            boolean added = !own.equals(stored.get(name));
            claim.peersRead(added ? peers.add(name, own) : stored, added, node.machineClock().nanos());
        }
    }

    private void writeClaim() {
        long nowNanos = node.machineClock().nanos();
        boolean holds = isOnThisMachine();
        if (holds != claim.holds()) {
            LOG.info("this node {} the virtual address {}", holds ? "holds" : "no longer holds", address.getHostAddress());
        }
        Fitness fitness = Fitness.of(edge.isStopping(), edge.obstacle().isEmpty(), edge.hasMajority());
        claim.observe(new AddressClaim.Observation(edge.isListening(), fitness, holds), nowNanos);
        gateway.setYielding(claim.yields(nowNanos));
        if (awaitsRelease && !holds) {
            released.complete(null);
        }
        String line = claim.nextLine(ProcessHandle.current().pid(), gateway.publicPorts().numbers(), nowNanos);
        try {
            // The file is not cut, because the service could read it empty. It reads only the first line.
            Files.writeString(StandardPorts.claimFile(address), line, StandardCharsets.US_ASCII, StandardOpenOption.WRITE);
            failedWrites = 0;
            node.warnings().clear(SERVICE_WARNING);
        } catch (IOException e) {
            if (++failedWrites == MAX_FAILED_WRITES) {
                LOG.info("the claim of the virtual address cannot be written: {}", e.toString());
                node.warnings().raise(SERVICE_WARNING, name + " cannot take " + address.getHostAddress() + ", because the service"
                        + " lazuli-edge does not run for that address; run 'sudo lazuli expose' on its machine");
            }
        }
    }

    private boolean isOnThisMachine() {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            throw new UncheckedIOException("the machine's addresses cannot be read", e);
        }
    }

    /** The node serves on until another has taken the address. */
    private CompletionStage<Void> yieldAddress() {
        edge.withdraw();
        ClusterMembers members = new ClusterMembers(node.system());
        Set<String> reachable = members.reachable();
        boolean hasSuccessor = members.facts().stream().anyMatch(other -> other.nodeRoles().contains(MemberFacts.EDGE)
                && !other.node().value().equals(name) && reachable.contains(other.node().value()));
        if (!hasSuccessor) {
            return CompletableFuture.completedStage(null);
        }
        awaitsRelease = true;
        return released.completeOnTimeout(null, AddressClaim.YIELD_NANOS, TimeUnit.NANOSECONDS);
    }
}
