package io.lazuli.node;

import com.typesafe.config.Config;
import io.lazuli.certs.KeptRevocations;
import io.lazuli.cluster.CrowdedMachine;
import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.cluster.joining.JoinTarget;
import io.lazuli.cluster.joining.Joining;
import io.lazuli.fleet.authority.AllowedKeysFile;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.NodeStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one node in this JVM, for {@link Main} or for a test. Several may run side by side. A node that the others have given up
 * for dead while it was paused or cut off starts again, as a new member.
 */
public final class NodeRunner {

    /** Longer than all phases of an orderly leave together. */
    private static final long STOP_TIMEOUT_MILLIS = Node.MAX_END_MILLIS + 10_000;

    private final Path configFile;
    private final NodeSurroundings surroundings;
    private final Joining.Order given;
    private final List<JoinTarget> join;
    private final StartConfiguration configuration;
    private final NodeSettings settings;
    private final TlsSettings tlsSettings;
    private final List<String> warnings = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    /** Once set it holds for every life that is still started, so that an end during a restart is not missed. */
    private Optional<Consumer<Node>> ending = Optional.empty();
    private Optional<Node> life = Optional.empty();

    /**
     * Reads the configuration and makes the data directory. The node founds a cloud unless {@code lazuli.join} names others.
     *
     * @throws RuntimeException if the node cannot start; its message says why, in one line
     */
    public NodeRunner(Path configFile, NodeSurroundings surroundings) {
        this(configFile, surroundings, Joining.Order.NONE, List.of());
    }

    /** Logs nothing, because the place of the log follows from what is read here. */
    NodeRunner(Path configFile, NodeSurroundings surroundings, Joining.Order given, List<JoinTarget> join) {
        this.configFile = configFile;
        this.surroundings = surroundings;
        this.given = given;
        this.join = join;
        this.configuration = StartConfiguration.read(configFile);
        configuration.warnings().forEach(this::warn);
        Config config = configuration.config();
        this.settings = NodeSettings.of(config);
        this.tlsSettings = TlsSettings.of(config);
        if (!settings.development() && tlsSettings.betweenNodes().isEmpty()) {
            warn("whoever reaches the ports between the nodes is a node, because lazuli.tls.nodes is not set; "
                    + "the manual's page TLS tells how to require it, and 'off' ends this warning");
        }
        create(settings.dataDirectory());
    }

    private void warn(String warning) {
        warnings.add(warning);
        System.err.println("lazuli node: warning: " + warning);
    }

    /** Empty if the cloud has no CA of its own. */
    Optional<TrustFiles> trustFiles() {
        return tlsSettings.authorities().map(any -> TrustFiles.in(dataDirectory()));
    }

    Config config() {
        return configuration.config();
    }

    /** Throws what the services would throw for their settings at a start. */
    void checkServices() {
        configuration.check(configuration.config());
    }

    Path dataDirectory() {
        return settings.dataDirectory();
    }

    /**
     * Runs the node, once, and returns when {@link #stop} or {@link #abort} has ended it.
     *
     * @throws RuntimeException if the node cannot start or the cloud refuses it; its message says why, in one line
     */
    public void run() throws InterruptedException {
        try {
            run(configuration);
        } catch (RuntimeException e) {
            if (hasLived()) {
                throw e;
            }
            StartConfiguration former = configuration.after(e).orElseThrow(() -> e);
            log().warn("the node cannot start with the cloud's newest settings; it tries those of its last start", e);
            run(former);
        } finally {
            ended.countDown();
        }
    }

    synchronized Optional<NodeWarnings> warningsOfLife() {
        return life.map(node -> node.warnings);
    }

    private synchronized boolean hasLived() {
        return life.isPresent();
    }

    private void run(StartConfiguration attempt) throws InterruptedException {
        CloudTls tls = new CloudTls(TlsSettings.of(attempt.config()), settings.host(), Clock.system());
        // A new node that has no name takes that of its certificate.
        Optional<NodeId> id = settings.configuredId()
                .or(() -> tls.nodeName().filter(any -> Files.notExists(dataDirectory().resolve("node.id"))).map(NodeId::new));
        try (NodeDirectory directory = NodeDirectory.open(settings.dataDirectory(), id)) {
            tls.nodeName().filter(name -> !name.equals(directory.id().value())).ifPresent(name -> {
                throw new NodeStartException("this is node " + directory.id() + ", but its certificate is that of " + name
                        + "; 'lazuli certs add " + directory.id() + "' makes its own");
            });
            tls.nodes().ifPresent(nodes -> nodes.revoke(KeptRevocations.read(directory.root())));
            tls.nodes().ifPresent(nodes -> nodes.allowOnly(AllowedKeysFile.read(directory.root())));
            warnings.forEach(warning -> log().warn("{}", warning));
            directory.requireCloud(settings.cloudName());
            directory.forgetMembersIfMoved(settings.voterName());
            Joining joining = joining(settings, directory);
            directory.mendMembers(joining.founds() && given != Joining.Order.FOUND);
            noteDisk(directory);
            if (isCrowded(settings, directory)) {
                log().info("many nodes share this machine; this one uses longer time-outs");
                live(attempt, attempt.onCrowdedMachine(), tls, directory, joining);
            } else {
                live(attempt, attempt.config(), tls, directory, joining);
            }
        }
    }

    /** Lets the node leave the cloud in order. Returns false if it has not ended after about 13 minutes. */
    public boolean stop() throws InterruptedException {
        return end(Node::leave);
    }

    /**
     * Ends the node without the phases of an orderly leave: it hands nothing over and stays a member until the others notice.
     * This needs {@code pekko.coordinated-shutdown.run-by-actor-system-terminate = off}. Returns as {@link #stop} does.
     */
    public boolean abort() throws InterruptedException {
        return end(Node::abort);
    }

    /** As {@link #stop}, without waiting. */
    void leave() {
        beginEnd(Node::leave);
    }

    boolean isStorage() {
        return settings.isStorage();
    }

    boolean isDevelopment() {
        return settings.development();
    }

    private synchronized void beginEnd(Consumer<Node> way) {
        ending = Optional.of(way);
        life.ifPresent(way);
    }

    private boolean end(Consumer<Node> way) throws InterruptedException {
        beginEnd(way);
        return ended.await(STOP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized boolean isEnding() {
        return ending.isPresent();
    }

    private synchronized void watch(Node started) {
        life = Optional.of(started);
        ending.ifPresent(way -> way.accept(started));
    }

    private void live(StartConfiguration attempt, Config chosen, CloudTls tls, NodeDirectory directory, Joining first)
            throws InterruptedException {
        NodeSettings chosenSettings = NodeSettings.of(chosen);
        Joining joining = first;
        try {
            while (!isEnding()) {
                Node node = new NodeStart(chosen, chosenSettings, surroundings, tls, directory, joining, join).run(attempt);
                watch(node);
                noteSettings(attempt);
                directory.removeOrderToForm();
                noteDisk(directory);
                node.awaitTermination(surroundings.onStuck());
                noteDisk(directory);
                node.refusal().ifPresent(refusal -> {
                    throw new NodeStartException(refusal);
                });
                if (!isEnding()) {
                    log().warn("this node left the cluster without being told to; it joins again");
                    joining = Joining.again(settings.clusterAddress(), joinAddresses(), settings.join(), directory.members());
                }
            }
        } catch (NodeStartException e) {
            log().error("{}", e.getMessage());
            throw e;
        }
    }

    private static void noteSettings(StartConfiguration attempt) {
        try {
            attempt.files().noteStarted(attempt.started());
        } catch (IOException e) {
            log().warn("the settings of this start cannot be kept, so a later start may fall back to older ones", e);
        }
    }

    /** Before the log is opened, which would create the directory for all users to read. */
    private static void create(Path data) {
        try {
            DurableFiles.createPrivateDirectory(data);
        } catch (IOException e) {
            throw new NodeStartException("cannot use the data directory " + data + ": " + e.getMessage());
        }
    }

    /** In development mode nodes bind to loopback addresses, so all are on this machine. */
    private static boolean isCrowded(NodeSettings settings, NodeDirectory directory) {
        return CrowdedMachine.isCrowded(
                settings.clusterAddress(), directory.members(), settings.development() ? settings.expectedNodes() : 0,
                Runtime.getRuntime().availableProcessors());
    }

    private Joining joining(NodeSettings settings, NodeDirectory directory) {
        boolean found = given == Joining.Order.FOUND;
        boolean hasData = directory.hasReplicas();
        if (found && hasData) {
            throw new NodeStartException("--found begins a new cloud, but " + directory.root()
                    + " has data of an existing one: leave out --found, or move them away (nothing was changed)");
        }
        Joining.Order order = given == Joining.Order.NONE && directory.hasOrderToForm() ? Joining.Order.FORM : given;
        Joining joining = Joining.decide(
                settings.clusterAddress(), order, hasData, joinAddresses(), settings.join(), directory.members());
        if (joining.founds() && settings.isStorage() && !found && DataDirectory.wasUsed(configFile, directory.root())) {
            throw new NodeStartException("the data of this node were in " + directory.root() + " and are not there: "
                    + "mount the disk; if they are lost, --found begins a new, empty cloud");
        }
        return joining;
    }

    /** Only where there are data to miss: else a first start that failed would stand in the way of the next. */
    private void noteDisk(NodeDirectory directory) {
        if (directory.hasReplicas()) {
            DataDirectory.remember(configFile, directory.root());
        }
    }

    private List<HostPort> joinAddresses() {
        return join.stream().map(JoinTarget::address).toList();
    }

    /** Not a constant: the first logger opens the log. */
    private static Logger log() {
        return LoggerFactory.getLogger(NodeRunner.class);
    }
}
