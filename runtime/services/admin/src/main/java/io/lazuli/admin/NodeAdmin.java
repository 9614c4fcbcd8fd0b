package io.lazuli.admin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.admin.access.Authority;
import io.lazuli.admin.access.Identities;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.tokens.AccessStore;
import io.lazuli.api.RouteTable;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.ConsolePort;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.StorageService;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.NodePlace;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import io.lazuli.service.StopStage;
import io.lazuli.service.UploadDirectory;
import io.lazuli.service.audit.AuditTrail;
import io.lazuli.service.network.PortTunnels;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Projects;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The management API and the console of an edge node. It serves the routes of all services. */
public final class NodeAdmin implements Service {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAdmin.class);
    private static final Port ADMIN = PortTable.ADMIN;
    /** The same again, for browsers that refuse the first port. */
    static final Port CONSOLE = PortTable.CONSOLE.derivedBy(NodeAdmin::consolePort);
    private static final String UPLOADS = "lazuli.admin.upload-directory";
    private static final long BIND_TIMEOUT_MILLIS = 10_000;
    private static final Duration SIGN_OUT_RETRY = Duration.ofSeconds(2);

    @Override
    public Descriptor describe() {
        return Descriptor.named("admin").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT).listeningOn(ADMIN, CONSOLE);
    }

    @Override
    public void check(Config config) {
        AdminSettings.of(config);
        ConsoleSetup.publicUrls(config);
    }

    @Override
    public void start(ServiceContext node) {
        Authority authority = new Authority(node.require(AccessStore.class), node.require(Projects.class),
                node.require(AuditTrail.class),
                new Identities(node.require(Authenticator.class), node.require(BrowserSignIn.class)));
        node.metrics("admin", samples -> {
            authority.refusals().addTo(samples);
            samples.counter("lazuli.admin.token.reads", "Reads of the tokens and grants from the store",
                    authority.tokens().reads());
        });
        node.repeat(new Periodic.OnEveryNode(
                "store-sign-outs", SIGN_OUT_RETRY, () -> Blocking.await(authority.signOuts().flush())));
        node.afterAllStarted(() -> listen(node, authority));
    }

    private static void listen(ServiceContext node, Authority authority) {
        Config config = node.config().getString(UPLOADS).isEmpty()
                ? node.config().withValue(
                        UPLOADS, ConfigValueFactory.fromAnyRef(node.require(UploadDirectory.class).path().toString()))
                : node.config();
        RouteTable routes = new RouteTable();
        node.all(Hooks.RouteSource.class).forEach(source -> source.addTo(routes));
        Map<StorageService, Integer> storagePorts = Stream.of(StorageService.BLOB, StorageService.QUEUE, StorageService.TABLE)
                .collect(Collectors.toMap(service -> service, service -> config.getInt("lazuli.ports." + service.label())));
        NodePlace place = node.place();
        ClientPorts security = node.require(ClientPorts.class);
        Map<StorageService, Integer> loopbackPorts = new EnumMap<>(StorageService.class);
        storagePorts.keySet().forEach(service ->
                security.of(service.label()).loopback().ifPresent(plain -> loopbackPorts.put(service, plain.number())));
        ConsoleSetup console = new ConsoleSetup(place.cloudName(), place.host(), storagePorts, ConsoleSetup.publicUrls(config),
                node.require(AccountKeys.class), node.clock(), loopbackPorts);
        int port = ADMIN.number(config);
        AdminSettings settings = AdminSettings.of(config, security.of(ADMIN.name()), node.require(AdminToken.class));
        AdminApi admin = Steps.await(AdminApi.start(node.require(Vertx.class), settings, place.bindHost(), port,
                routes, node.require(MetricsEndpoint.class), console, authority, () -> node.require(PortTunnels.class)),
                BIND_TIMEOUT_MILLIS, "the management API at port " + port);
        node.onStop(StopStage.UNBIND, admin::stop);
        if (CONSOLE.number(config) != 0) {
            openToBrowsers(admin, CONSOLE.number(config));
        }
    }

    /** No configuration names this port, so the node starts without it if it is taken. */
    private static void openToBrowsers(AdminApi admin, int port) {
        Steps.await(admin.listenAlso(port).exceptionally(failure -> {
            LOG.warn("no console at port {}: {}; free the port, or change lazuli.ports.admin", port,
                    Failures.cause(failure).getMessage());
            return port;
        }), BIND_TIMEOUT_MILLIS, "the console at port " + port);
    }

    /** Gives way to every configured port: Vert.x would share that between two servers, and the gateway could not bind it. */
    private static int consolePort(Config config) {
        int port = ConsolePort.of(ADMIN.number(config));
        boolean configured = config.getObject("lazuli.ports").withoutKey("console").values().stream()
                .anyMatch(value -> String.valueOf(value.unwrapped()).equals(Integer.toString(port)));
        return configured || !new SettingsReader(config).bool("lazuli.admin.second-port") ? 0 : port;
    }
}
