package io.lazuli.fleet.authority;

import io.lazuli.api.ApiException;
import io.lazuli.api.fleet.AuthorityApi.InvitationTerms;
import io.lazuli.api.fleet.AuthorityApi.NodeInvitations;
import io.lazuli.api.fleet.AuthorityApi.NodeInvited;
import io.lazuli.api.fleet.JoinApi;
import io.lazuli.api.fleet.JoinApi.Admission;
import io.lazuli.api.fleet.JoinApi.Applicant;
import io.lazuli.api.fleet.JoinApi.JoinEdge;
import io.lazuli.api.fleet.JoinApi.JoinFacts;
import io.lazuli.api.fleet.JoinApi.JoinPeer;
import io.lazuli.api.fleet.JoinApi.JoinProof;
import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.fleet.settings.SharedSettings;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.JoinToken;
import io.lazuli.net.certificate.KeyProof;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.certificate.RevokedSerials;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Invites machines, and admits them. */
record Admissions(ServiceContext node, CaStateStore store, RandomGenerator random) implements AuthorityRoutes.Joins {

    private static final List<String> DUTIES = List.of(MemberFacts.STORAGE, MemberFacts.COMPUTE, MemberFacts.EDGE);
    private static final Pattern FAULT_DOMAIN = Pattern.compile("\\P{C}{0,63}");
    private static final int MAX_TOKEN_ENDPOINTS = 3;
    private static final int PROBE_TIMEOUT_MILLIS = 4_000;
    private static final Logger LOG = LoggerFactory.getLogger(Admissions.class);

    @Override
    public NodeInvited invite(InvitationTerms terms) {
        List<String> duties = terms.duties().stream().map(duty -> String.valueOf(duty).strip().toLowerCase(Locale.ROOT)).toList();
        if (!DUTIES.containsAll(duties)) {
            throw ApiException.invalid("the duties of a node are " + String.join(", ", DUTIES));
        }
        if (!FAULT_DOMAIN.matcher(terms.faultDomain()).matches()) {
            throw ApiException.invalid("a fault domain has at most 63 characters, and no control characters");
        }
        // A token of a CA that cannot sign would fail only on the other machine.
        store.open(store.readKept());
        List<HostPort> endpoints = KnownNodes.of(node).running().all().stream()
                .sorted(Comparator.comparing(one -> !one.id().equals(node.place().id().value())))
                .flatMap(one -> KnownNodes.addressOf(one, PortTable.ADMIN).stream()).limit(MAX_TOKEN_ENDPOINTS).toList();
        if (endpoints.isEmpty()) {
            throw ApiException.busy("no edge node is a member yet");
        }
        byte[] bytes = new byte[JoinToken.SECRET_BYTES];
        random.nextBytes(bytes);
        String secret = HexFormat.of().formatHex(bytes);
        Invitation invitation = Invitation.of(secret, nowMillis(),
                DUTIES.stream().filter(duty -> duties.isEmpty() || duties.contains(duty)).toList(), terms.faultDomain().strip());
        String pin = store.update(stored -> stored.invite(invitation)).ca().pin();
        return new NodeInvited(new JoinToken(secret, pin, endpoints).text(), invitation.describe(nowMillis()));
    }

    @Override
    public NodeInvitations invitations() {
        return describe(store.read());
    }

    @Override
    public NodeInvitations revoke(String id) {
        store.readKept();
        return describe(store.update(stored -> stored.revokeInvitation(id)));
    }

    private NodeInvitations describe(CaState state) {
        return new NodeInvitations(state.invitations().stream().map(one -> one.describe(nowMillis())).toList());
    }

    @Override
    public JoinFacts check(Applicant applicant) {
        CaState state = claim(applicant.proof());
        Invitation invitation = invitationOf(applicant.proof(), state);
        KnownNodes known = KnownNodes.of(node);
        String name = nameOf(applicant, state, known);
        int postgresMajor = postgresMajor();
        List<JoinPeer> peers = known.running().all().stream().filter(one -> !one.id().equals(name))
                .flatMap(one -> peerOf(one, state, postgresMajor).stream()).toList();
        if (peers.isEmpty()) {
            // A node without seeds would found a second cloud.
            throw ApiException.busy("no node is a member now");
        }
        Map<String, String> unreachable = probe(applicant);
        return new JoinFacts(node.place().cloudName(), node.place().id().value(), node.machineClock().epochMillis(),
                node.formatLevel().current(), invitation.duties(), invitation.faultDomain(), peers, unreachable,
                StandardPorts.of(node.config())
                        .map(ports -> new JoinEdge(ports.virtualIp().map(InetAddress::getHostAddress).orElse(""))).orElse(null));
    }

    @Override
    public Admission admit(Applicant applicant) throws IOException {
        JoinProof proof = applicant.proof();
        CaState claimed = claim(proof);
        KnownNodes known = KnownNodes.of(node);
        // All secrets are read before the write, which fails if a rotation has begun. So none of them is newer than the token.
        Issuers issuers = store.open(claimed);
        List<MasterKey> masterKeys = store.own().masterKeys();
        if (masterKeys.isEmpty()) {
            throw new ApiException(503, "Unavailable", node.place().id() + " has lost its file of the master key");
        }
        String token = store.own().adminToken();
        String settings = Blocking.await(node.require(SharedSettings.class).fileForNewNode());
        AtomicReference<List<X509Certificate>> chain = new AtomicReference<>();
        CaState admitted = store.update(stored -> {
            Invitation invitation = invitationOf(proof, stored);
            String name = nameOf(applicant, stored, known);
            chain.set(valid(() -> issuers.certify(
                    new NodeId(name), List.of(applicant.host()), KeyProof.parse(proof.publicKey()), nowMillis())));
            return stored.admit(invitation, name, proof.publicKey(), Certificates.serial(chain.get().getFirst()));
        });
        return new Admission(nameOf(applicant, admitted, known), Pem.of(chain.get()),
                Pem.of(store.own().tls().credentials().authorities()), RevokedSerials.text(store.own().tls().revoked()),
                issuers.forBrowsers(), admitted.ca().browserRoot(), MasterKeyFile.text(masterKeys),
                token.isEmpty() ? "" : AdminTokenFile.text(token), settings);
    }

    /** A stranger causes one read, and no write. */
    private CaState claim(JoinProof proof) {
        CaState state = store.read();
        Invitation invitation = invitationOf(proof, store.isKept(state) ? state : CaState.NONE);
        if (!KeyProof.verify(proof.secret(), proof.publicKey(), proof.signature())) {
            throw CaState.refused("the token " + invitation.id() + " was shown without the machine's key");
        }
        return !invitation.publicKey().isEmpty() ? state
                : store.update(stored -> stored.claim(proof.secret(), proof.publicKey(), nowMillis()));
    }

    private Invitation invitationOf(JoinProof proof, CaState state) {
        return state.invitationFor(proof.secret(), proof.publicKey(), nowMillis());
    }

    /** It also refuses a machine whose address cannot be that of a further node. */
    private static String nameOf(Applicant applicant, CaState state, KnownNodes known) {
        if (valid(() -> Certificates.normalized(applicant.host())).startsWith("*")) {
            throw ApiException.invalid("the host of a node cannot be a wildcard");
        }
        if (applicant.ports().size() > JoinApi.MAX_PROBED_PORTS
                || applicant.ports().values().stream().anyMatch(port -> port == null || port < 1 || port > HostPort.MAX_PORT)) {
            throw ApiException.invalid("'ports' has at most " + JoinApi.MAX_PROBED_PORTS + " numbers of ports");
        }
        String name = state.nameFor(applicant.proof().publicKey(), applicant.name(), known.names(), known.running().names());
        HostPort address = new HostPort(applicant.host(), applicant.ports().getOrDefault(PortTable.CLUSTER.name(), 0));
        for (StatusApi.Node other : known.running().all()) {
            if (!other.id().equals(name) && KnownNodes.addressOf(other, PortTable.CLUSTER).equals(Optional.of(address))) {
                throw new ApiException(409, "NodeAddressTaken", other.id() + " has the address " + address);
            }
        }
        return valid(() -> new NodeId(name)).value();
    }

    private static Optional<JoinPeer> peerOf(StatusApi.Node peer, CaState state, int postgresMajor) {
        Map<String, Integer> ports = new TreeMap<>();
        PortTable.all().stream().filter(port -> !port.isForClients())
                .forEach(port -> KnownNodes.addressOf(peer, port).ifPresent(address -> ports.put(port.name(), address.port())));
        Map<String, String> endpoints = new TreeMap<>(peer.endpoints());
        endpoints.keySet().removeAll(ports.keySet());
        String version = Optional.ofNullable(state.nodes().get(peer.id())).map(Enrollment::version).orElse("");
        return KnownNodes.addressOf(peer, PortTable.CLUSTER).map(address -> new JoinPeer(peer.id(), address.host(), version,
                ports, endpoints, peer.roles().contains(MemberFacts.STORAGE) ? postgresMajor : 0));
    }

    /** A cloud whose databases do not answer may need a further node most of all. */
    private int postgresMajor() {
        return Blocking.await(node.require(Hooks.DatabaseStates.class).read()
                .thenApply(all -> all.stream().mapToInt(DatabaseFacts.Database::majorVersion).max().orElse(0))
                .toCompletableFuture().orTimeout(PROBE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                    LOG.info("the databases' version is not told to a new machine: {}", failure.toString());
                    return 0;
                }));
    }

    private static Map<String, String> probe(Applicant applicant) {
        Map<String, String> unreachable = new ConcurrentSkipListMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            applicant.ports().forEach((name, port) -> threads.execute(() -> {
                try (Socket socket = new Socket()) {
                    socket.connect(new InetSocketAddress(applicant.host(), port), PROBE_TIMEOUT_MILLIS);
                } catch (IOException e) {
                    unreachable.put(name, e instanceof UnknownHostException ? "unknown host" : String.valueOf(e.getMessage()));
                }
            }));
        }
        return unreachable;
    }

    private static <T> T valid(Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        }
    }

    private long nowMillis() {
        return node.clock().epochMillis();
    }
}
