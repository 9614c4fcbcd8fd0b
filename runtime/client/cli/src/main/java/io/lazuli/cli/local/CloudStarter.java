package io.lazuli.cli.local;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.PrivateKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Brings a cloud of this machine up: adds the nodes that are asked for, starts those that do not run, and waits until every
 * node is ready, or for a while only where a majority serves ({@link StartProgress}). What runs already is left alone. Who
 * founds or forms the cloud is decided by {@link Founding}. If a cloud that did not exist before does not become ready,
 * everything is stopped and its directories are moved aside, so that the next attempt begins anew.
 */
public final class CloudStarter {

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);
    /** Of a node that does not answer yet. */
    private static final String BEGINS = "starting";

    /** As many nodes begin at a time, or one for each core: many at once would take each other for dead. */
    private static final int MIN_BEGINNING = 3;
    /** More of them keep a machine so busy that further ones begin one by one. */
    private static final int NODES_PER_CORE = 4;
    private static final long BEGIN_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** How a node begins what it says about its configuration. */
    private static final String NODE_WARNING = "lazuli node: warning: ";
    private static final int SHOWN_LOG_LINES = 12;
    private static final long NO_ROOM_BYTES = 64 << 10;

    private final CloudDirectory cloud;
    private final NodeLauncher launcher;
    private final Consumer<String> progress;
    private LocalTls tls = LocalTls.UNCHANGED;
    private Optional<LocalSecurity> security = Optional.empty();
    /** By node. Each has threads of its own, and a node is asked many times. */
    private final Map<String, AdminClient> clients = new HashMap<>();

    /** @param progress is told what is being waited for, in one line for people */
    public CloudStarter(CloudDirectory cloud, NodeLauncher launcher, Consumer<String> progress) {
        this.cloud = cloud;
        this.launcher = launcher;
        this.progress = progress;
    }

    /** What the next start changes. */
    public CloudStarter with(LocalTls wanted) {
        tls = wanted;
        return this;
    }

    /** The next start readies the cloud for teams. If that changes anything, no node may run. */
    public CloudStarter with(LocalSecurity wanted) {
        security = Optional.of(wanted);
        return this;
    }

    /**
     * @param nodes all nodes of the cloud
     * @param started those that this call started
     * @param millis until the cloud was up
     * @param warnings what is not as it should be though the cloud serves, one line each
     */
    public record Result(List<LocalNode> nodes, List<LocalNode> started, long millis, List<String> warnings) {}

    /** @param nodes, portOffset empty for what the cloud has (a new one: 1 node, offset 0) */
    @SuppressWarnings("try") // the lock is only held
    public Result start(OptionalInt nodes, OptionalInt portOffset, long timeoutMillis) {
        try (CloudDirectory.Lock ignored = cloud.lock()) {
            return startLocked(nodes, portOffset, false, timeoutMillis);
        }
    }

    /** Moves what is in the directory aside and founds a new cloud, as large as the former and on its ports if nothing else is asked for. */
    @SuppressWarnings("try") // the lock is only held
    public Result found(OptionalInt nodes, OptionalInt portOffset, long timeoutMillis) {
        try (CloudDirectory.Lock ignored = cloud.lock()) {
            List<String> warnings = new ArrayList<>(LostConf.restore(cloud, portOffset));
            List<LocalNode> former = cloud.nodes();
            if (former.isEmpty()) {
                return startLocked(nodes, portOffset, false, timeoutMillis);
            }
            former.stream().filter(node -> node.process().isPresent()).findFirst().ifPresent(node -> {
                throw new CliException(node.id() + " is running; stop the cloud with 'lazuli down' before you begin a new one");
            });
            OptionalInt size = nodes.isPresent() ? nodes : OptionalInt.of(former.size());
            OptionalInt offset = portOffset.isPresent() ? portOffset : OptionalInt.of(offsetOf(former));
            try {
                warnings.add("the former cloud was moved to " + moveAside("former-"));
            } catch (IOException e) {
                throw new CliException("cannot move the former cloud aside: " + e);
            }
            Result founded = startLocked(size, offset, true, timeoutMillis);
            warnings.addAll(founded.warnings());
            return new Result(founded.nodes(), founded.started(), founded.millis(), warnings);
        }
    }

    /** @param succeeds whether a new cloud takes the place of a former one */
    private Result startLocked(OptionalInt nodes, OptionalInt portOffset, boolean succeeds, long timeoutMillis) {
        long begin = System.nanoTime();
        if (!cloud.certificates().exists()) {
            // The first key of a JVM needs tables that take long to compute.
            Thread.ofPlatform().daemon().start(PrivateKeys::generate);
        }
        List<String> warnings = new ArrayList<>(LostConf.restore(cloud, portOffset));
        cloud.nodes().stream().filter(node -> !node.conf().resolved() && node.process().isEmpty())
                .forEach(launcher::requireVariables);
        tls.requireForNetworks(cloud.nodes(), count(cloud.nodes(), nodes));
        tls.configure(cloud, cloud.nodes(), succeeds);
        security.ifPresentOrElse(wanted -> wanted.configure(cloud), () -> LocalSecurity.requireIntact(cloud));
        List<LocalNode> existing = cloud.nodes();
        List<LocalNode> all = withNewNodes(existing, nodes, portOffset);
        warnings.addAll(LocalTls.provide(cloud, all, existing.isEmpty()));
        warnings.addAll(new LocalKeys(cloud).provide());
        warnings.addAll(LostConf.missing(cloud));
        List<LocalNode> missing = all.stream().filter(node -> node.process().isEmpty()).toList();
        if (!existing.isEmpty()) {
            missing.forEach(node -> PortCheck.require(node.id(), node.conf().host(), node.conf().ports(), node.conf().sharedGatewayPort(), all));
            // A node that lacks the version may end, and then the start fails without its warnings.
            for (String warning : LocalVersions.provide(all, missing)) {
                progress.accept(warning);
                warnings.add(warning);
            }
        }
        Map<LocalNode, Started> started = new LinkedHashMap<>();
        Set<String> added = new HashSet<>(all.stream().map(LocalNode::id).toList());
        existing.forEach(node -> added.remove(node.id()));
        boolean running = all.stream().anyMatch(node -> !missing.contains(node) && mayBeMember(node));
        try {
            // First whoever forms the cluster: should this be interrupted, the others have somebody to join.
            if (!running) {
                startFormer(all, missing, added, started);
            }
            Set<LocalNode> serving = new HashSet<>();
            for (LocalNode node : missing) {
                if (!started.containsKey(node)) {
                    // Who asks a node that does not run yet goes on trying to connect, which in a large cloud is much work.
                    List<LocalNode> begun = all.stream().filter(one -> !missing.contains(one) || started.containsKey(one)).toList();
                    awaitFewBeginning(started, serving, begun.size(), existing.isEmpty() || running);
                    started.put(node, startNode(node, joinArguments(node, existing.isEmpty() ? begun : all), false));
                }
            }
            warnings.addAll(awaitUp(all, added, started, timeoutMillis));
        } catch (RuntimeException e) {
            if (existing.isEmpty()) {
                throw new CliException(e.getMessage() + undo(started));
            }
            throw e;
        }
        List<LocalNode> begun = all.stream().filter(started::containsKey).toList();
        begun.forEach(node -> node.lastLines(started.get(node).logOffset(), Integer.MAX_VALUE).stream()
                .filter(line -> line.startsWith(NODE_WARNING)).forEach(line -> warnings.add(line.substring(NODE_WARNING.length()))));
        return new Result(all, begun, (System.nanoTime() - begin) / 1_000_000, warnings);
    }

    /**
     * @param logOffset where what this process writes to its console log begins
     * @param forms whether it was told to form the cluster
     */
    private record Started(ProcessHandle process, long logOffset, boolean forms) {}

    /** False for a node that runs and says that it is waiting for others: it cannot take anybody in. */
    private boolean mayBeMember(LocalNode node) {
        try {
            StatusApi.Status status =
                    CloudDirectory.admin(List.of(node), cloud.root().toString()).impatient(STATUS_TIMEOUT).call(StatusApi.STATUS);
            for (StatusApi.Node member : status.nodes()) {
                if (member.id().equals(node.id())) {
                    return !Set.of("down", "waiting").contains(member.state());
                }
            }
            return true;
        } catch (AdminException | CliException unknown) {
            return true;
        }
    }

    /**
     * Starts the node that forms the cluster, when no node may be a member of one. One that runs and only waits is started again
     * for it. Who has ended in this start is not tried again, but its data count: nobody founds a cloud beside them.
     *
     * @param missing those that do not run; to find that out, all processes of the machine are read
     */
    private void startFormer(List<LocalNode> all, List<LocalNode> missing, Set<String> added, Map<LocalNode, Started> started) {
        Founding.former(candidates(all, missing, added, started)).ifPresent(former -> {
            LocalNode node = all.stream().filter(one -> one.id().equals(former.id())).findFirst().orElseThrow();
            boolean told = started.containsKey(node) && started.get(node).forms();
            if (told && node.process().isPresent()) {
                return; // it waits for the store's leader, which may form the cluster, too
            }
            if (!missing.contains(node)) {
                node.process().ifPresent(CloudStarter::end);
            }
            started.put(node, startNode(node, List.of(former.argument()), true));
        });
    }

    private static void end(ProcessHandle process) {
        process.destroy();
        Processes.awaitEnd(List.of(process), CloudStopper.KILL_WAIT_MILLIS).forEach(ProcessHandle::destroyForcibly);
        Processes.awaitEnd(List.of(process), CloudStopper.KILL_WAIT_MILLIS);
    }

    /** Those that do not run first, and what is added last. */
    private static List<Founding.Candidate> candidates(
            List<LocalNode> all, List<LocalNode> missing, Set<String> added, Map<LocalNode, Started> started) {
        Set<String> here = new HashSet<>(all.stream().map(node -> node.conf().clusterAddress()).toList());
        return all.stream()
                .sorted(Comparator.<LocalNode, Boolean>comparing(node -> added.contains(node.id()))
                        .thenComparing(node -> !missing.contains(node)))
                .map(node -> {
                    boolean hasEnded = started.containsKey(node) && !Processes.isRunning(started.get(node).process());
                    Founding.Data data = hasEnded && node.data() == Founding.Data.KEPT ? Founding.Data.MISSING : node.data();
                    List<String> others = node.otherMembers();
                    return new Founding.Candidate(
                            node.id(), node.conf().roles().contains("storage"), data, !others.isEmpty(),
                            !here.containsAll(node.conf().join()) || !here.containsAll(others));
                })
                .toList();
    }

    /** Fails as {@link #start} would for these numbers. It changes nothing. */
    public void check(OptionalInt nodes, OptionalInt portOffset) {
        count(cloud.nodes(), nodes);
        offset(cloud.nodes(), portOffset);
    }

    private int count(List<LocalNode> existing, OptionalInt nodes) {
        int count = nodes.orElse(Math.max(1, existing.size()));
        if (count < 1 || count > PortPlan.MAX_NODES) {
            throw new CliException("--nodes must be 1 to " + PortPlan.MAX_NODES);
        }
        if (count < existing.size()) {
            throw new CliException("the cloud in " + cloud.root() + " has " + existing.size() + " nodes and cannot shrink to " + count
                    + "; leave out --nodes to start it, or begin another cloud with another --data");
        }
        return count;
    }

    private List<LocalNode> withNewNodes(List<LocalNode> existing, OptionalInt nodes, OptionalInt portOffset) {
        int count = count(existing, nodes);
        int offset = offset(existing, portOffset);
        TreeSet<Integer> numbers = new TreeSet<>();
        existing.forEach(node -> numbers.add(CloudDirectory.number(node.directory())));
        List<Integer> added = new ArrayList<>();
        for (int number = 1; existing.size() + added.size() < count; number++) {
            if (!numbers.contains(number)) {
                Map<String, Integer> ports = PortPlan.ports(number, offset);
                String id = "node-" + number;
                PortCheck.require(id, "127.0.0.1", ports, NodeConf.usualSharedPort(cloud.root().resolve(id), ports), existing);
                added.add(number);
            }
        }
        added.forEach(number -> cloud.add(number, PortPlan.ports(number, offset), count));
        return cloud.nodes();
    }

    private int offset(List<LocalNode> existing, OptionalInt asked) {
        if (asked.isPresent() && (asked.getAsInt() < 0 || asked.getAsInt() > PortPlan.MAX_OFFSET)) {
            throw new CliException("--port-offset must be 0 to " + PortPlan.MAX_OFFSET);
        }
        if (existing.isEmpty()) {
            return asked.orElse(0);
        }
        int kept = offsetOf(existing);
        if (asked.isPresent() && asked.getAsInt() != kept) {
            throw new CliException("the cloud in " + cloud.root() + " has the port offset " + kept + ", not " + asked.getAsInt()
                    + "; leave out --port-offset to start it, or begin another cloud with another --data");
        }
        return kept;
    }

    private static int offsetOf(List<LocalNode> existing) {
        LocalNode first = existing.getFirst();
        return PortPlan.offset(CloudDirectory.number(first.directory()), first.conf().ports());
    }

    private static List<String> joinArguments(LocalNode node, List<LocalNode> all) {
        List<String> arguments = new ArrayList<>();
        for (LocalNode other : all) {
            if (!other.equals(node)) {
                arguments.add("--join");
                arguments.add(other.id() + "=" + other.conf().clusterAddress());
            }
        }
        return arguments;
    }

    private Started startNode(LocalNode node, List<String> arguments, boolean forms) {
        long logOffset = node.consoleLog().toFile().length();
        ProcessHandle process = launcher.start(node, arguments);
        try {
            node.remember(process);
        } catch (CliException e) {
            process.destroyForcibly();
            throw e;
        }
        return new Started(process, logOffset, forms);
    }

    /**
     * Until all but a few of those that were started have begun, or have ended; not for ever. Where there is a cloud to
     * join they have begun when they serve, otherwise when they answer: they may need more nodes to serve.
     *
     * @param serving those that were seen to serve; they are not asked again, since each question makes work for many nodes
     */
    private void awaitFewBeginning(Map<LocalNode, Started> started, Set<LocalNode> serving, int runningNodes, boolean hasCloudToJoin) {
        int cores = Runtime.getRuntime().availableProcessors();
        int allowed = runningNodes > NODES_PER_CORE * cores ? 1 : Math.max(MIN_BEGINNING, cores);
        long begin = System.nanoTime();
        while (started.size() >= allowed && System.nanoTime() - begin < BEGIN_NANOS) {
            List<StartProgress.NodeState> states = new ArrayList<>();
            for (LocalNode node : started.keySet().stream().filter(one -> !serving.contains(one)).toList()) {
                states.add(state(node, started.get(node)));
                if (states.getLast().serves()) {
                    serving.add(node);
                }
            }
            boolean canServe = hasCloudToJoin || !serving.isEmpty();
            long beginning = states.stream()
                    .filter(node -> node.state() == StartProgress.State.WAITS)
                    .filter(node -> canServe || node.reason().equals(BEGINS))
                    .count();
            if (beginning < allowed) {
                return;
            }
            Processes.pause(started.size());
        }
    }

    /** Returns what is missing though the cloud serves. */
    private List<String> awaitUp(List<LocalNode> nodes, Set<String> added, Map<LocalNode, Started> started, long timeoutMillis) {
        long begin = System.nanoTime();
        long servesSince = begin;
        while (true) {
            Map<String, StartProgress.NodeState> states = new LinkedHashMap<>();
            nodes.forEach(node -> states.put(node.id(), state(node, started.get(node))));
            long now = System.nanoTime();
            if (!StartProgress.majorityServes(states)) {
                servesSince = now;
            }
            boolean ended = states.values().stream().anyMatch(node -> node.state() == StartProgress.State.ENDED);
            if (ended && added.isEmpty() && states.values().stream().noneMatch(StartProgress.NodeState::serves)
                    && nodes.stream().noneMatch(node -> node.process().isPresent() && mayBeMember(node))) {
                // It may have been the one that was to form the cluster: another one does it then.
                startFormer(nodes, nodes.stream().filter(node -> node.process().isEmpty()).toList(), added, started);
            }
            switch (StartProgress.judge(states, added, (now - servesSince) / 1_000_000, (now - begin) / 1_000_000, timeoutMillis)) {
                case StartProgress.Up up -> {
                    return up.warnings();
                }
                case StartProgress.Failed failed -> throw new CliException(
                        failed.cause() + "; logs are in " + nodes.getFirst().consoleLog().getParent());
                case StartProgress.Wait wait -> progress.accept(StartProgress.line(states, (now - begin) / 1_000_000));
            }
            Processes.pause(nodes.size());
        }
    }

    /** @param started null if this call did not start it */
    private StartProgress.NodeState state(LocalNode node, Started started) {
        if (started != null && !Processes.isRunning(started.process())) {
            return new StartProgress.NodeState(StartProgress.State.ENDED, endedTooSoon(node, started.logOffset()));
        }
        // The first request loads the client while the node starts. Further failed ones would take processor time from the node.
        if (clients.containsKey(node.id()) && PortCheck.refusesConnections(node.conf().adminEndpoint())) {
            return new StartProgress.NodeState(StartProgress.State.WAITS, BEGINS);
        }
        try {
            AdminClient client = clients.computeIfAbsent(node.id(), id -> CloudDirectory.admin(List.of(node), cloud.root().toString()));
            AdminClient.Readiness readiness = client.readiness();
            StartProgress.State state = readiness.ready() ? StartProgress.State.READY
                    : readiness.serves() ? StartProgress.State.SERVES : StartProgress.State.WAITS;
            return new StartProgress.NodeState(state, readiness.reasons());
        } catch (AdminException e) {
            return new StartProgress.NodeState(StartProgress.State.WAITS, e.getMessage());
        } catch (CliException e) {
            return new StartProgress.NodeState(StartProgress.State.WAITS, BEGINS);
        }
    }

    private static String endedTooSoon(LocalNode node, long logOffset) {
        List<String> lines = node.lastLines(logOffset, SHOWN_LOG_LINES);
        // A node on a disk without any room cannot write why it ended.
        String silent = node.directory().toFile().getUsableSpace() < NO_ROOM_BYTES
                ? ": its disk is full; free a few MiB, which are enough for a start"
                : " and gave no reason";
        String said = lines.isEmpty() ? silent : ":\n  " + String.join("\n  ", lines);
        return node.id() + " ended while it started (log: " + node.consoleLog().getParent() + ")" + said;
    }

    /** Stops what was started and moves the new directories aside; returns what to add to the message. */
    private String undo(Map<LocalNode, Started> started) {
        Thread.interrupted(); // an interrupted start is undone to its end, too
        List<ProcessHandle> processes = started.values().stream().map(Started::process).toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        Processes.awaitEnd(processes, CloudStopper.KILL_WAIT_MILLIS);
        try {
            return "\nAll nodes were stopped; their logs are in " + moveAside("failed-start-");
        } catch (IOException e) {
            return "\nAll nodes were stopped, but their directories could not be moved aside: " + e.getMessage();
        }
    }

    private Path moveAside(String prefix) throws IOException {
        Path aside = cloud.root().resolve(prefix + System.currentTimeMillis());
        DurableFiles.createDirectories(aside);
        for (Path directory : cloud.nodeDirectories()) {
            Files.move(directory, aside.resolve(directory.getFileName()));
        }
        return aside;
    }
}
