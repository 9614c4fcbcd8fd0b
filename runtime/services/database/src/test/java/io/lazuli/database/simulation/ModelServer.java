package io.lazuli.database.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.CancelledWaits;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.ServerFacts;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.StartSettings;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What the protocol relies on of PostgreSQL: a log, streaming, and commits that wait for a named standby. */
final class ModelServer implements Server {

    private static final long CONNECT_TIMEOUT_MILLIS = 1_000;
    private static final long PROBE_INTERVAL_MILLIS = 5_000;

    /** One record of the log. Its number is unique in a run. */
    record Entry(int timeline, long number) {}

    private enum Mode { STOPPED, STANDBY, PRIMARY }

    final List<Entry> log = new ArrayList<>();
    boolean hasData;
    boolean corrupt;
    boolean crashesInReplay;
    boolean crashesWhenItFollows;
    /** Whether a firewall keeps it from other servers, while its node is reachable. */
    boolean walledIn;
    boolean refusesChanges;
    boolean foreign;
    /** What its next probe finds. */
    Optional<ServerHealth.Fault> defect = Optional.empty();
    /** It does not start with other values than these. */
    Predicate<StartSettings> startsWith = any -> true;
    int starts;
    int checkpoints;
    DiskPressure writeLimit = DiskPressure.AMPLE;

    private final World world;
    private final ModelNode node;
    private final List<Integer> waitingCommits = new ArrayList<>();
    private final Map<String, Long> flushedLsns = new TreeMap<>();
    private Mode mode = Mode.STOPPED;
    private Standbys standbys = new Standbys(List.of(), List.of());
    private Optional<ModelServer> source = Optional.empty();
    private String applicationName = "";
    private StartSettings wanted = StartSettings.NONE;
    private StartSettings started = StartSettings.NONE;
    private Optional<ServerHealth.Refusal> refusal = Optional.empty();
    private Optional<ServerHealth.Fault> fault = Optional.empty();
    private long probedAtMillis;

    ModelServer(World world, ModelNode node) {
        this.world = world;
        this.node = node;
    }

    boolean isPrimary() {
        return mode == Mode.PRIMARY;
    }

    boolean commitsAlone() {
        return isPrimary() && standbys.synchronous().isEmpty();
    }

    /** A client that is connected directly, and so does not care whether this primary is deposed. */
    void commit() {
        append(end().timeline());
        waitingCommits.add(log.size());
        acknowledge();
    }

    /** Receives some records, from whatever answers at the address. It reports its position even if its log has diverged. */
    void receive() {
        source.filter(this::reaches).ifPresent(from -> {
            if (isPrefixOf(from)) {
                log.addAll(from.log.subList(log.size(), Math.min(from.log.size(), log.size() + 1 + world.random.nextInt(8))));
            }
            from.flushedLsns.put(applicationName, (long) log.size());
        });
    }

    /** A standby's word may be read long after it was sent. */
    void acknowledge() {
        long flushed = commitsAlone() ? log.size()
                : standbys.synchronous().stream().mapToLong(name -> flushedLsns.getOrDefault(name, 0L)).max().orElse(0);
        while (!waitingCommits.isEmpty() && waitingCommits.getFirst() <= flushed) {
            world.acknowledged(log.subList(0, waitingCommits.removeFirst()));
        }
    }

    @Override
    public boolean hasData() {
        return hasData;
    }

    /** As {@code pg_ctl promote}: it takes the next number, whoever else has that, and writes more than its primary. */
    void promoteByHand() {
        if (mode == Mode.STANDBY && hasData) {
            int timeline = end().timeline() + 1;
            IntStream.range(0, 1_000).forEach(any -> append(timeline));
            source = Optional.empty();
            foreign = true;
        }
    }

    @Override
    public boolean isForeign() {
        return foreign && hasData;
    }

    @Override
    public void markForeign() {
        foreign = true;
    }

    @Override
    public void tune(Definition definition) {
        wanted = StartSettings.of(definition.options());
        refusal = refusal.filter(known -> known.settings().equals(wanted));
    }

    @Override
    public ServerHealth checkup() {
        if (mode != Mode.STOPPED && world.nowMillis - probedAtMillis >= PROBE_INTERVAL_MILLIS + world.random.nextInt(500)) {
            probedAtMillis = world.nowMillis;
            fault = defect;
        }
        return new ServerHealth(fault, world.nowMillis - probedAtMillis, started, refusal, ServerFacts.NONE);
    }

    @Override
    public CancelledWaits cancelledWaits() {
        throw new UnsupportedOperationException("no keeper asks for them");
    }

    @Override
    public List<String> log(int maxEntries) {
        throw new UnsupportedOperationException("no keeper asks for it");
    }

    @Override
    public void initialize() {
        node.mayBeDisturbed();
        log.clear();
        append(1);
        hasData = true;
    }

    @Override
    public Optional<WalPosition> fence() throws IOException {
        node.mayBeDisturbed();
        if (mode != Mode.STANDBY) {
            starts++;
            refusal = Optional.of(new ServerHealth.Refusal(wanted, "no memory")).filter(any -> !startsWith.test(wanted));
            started = refusal.isEmpty() ? wanted : new StartSettings(started.values(), wanted.restarts());
        }
        boolean crashes = crashesInReplay && mode == Mode.STANDBY;
        kill();
        if (crashes) {
            throw new IOException("the replay has failed");
        }
        mode = Mode.STANDBY;
        return crashesInReplay || world.random.nextInt(4) == 0 ? Optional.empty() : Optional.of(end());
    }

    @Override
    public WalRelation compare(Upstream upstream) throws IOException {
        expect(Mode.STANDBY);
        return isPrefixOf(primaryAt(upstream)) ? WalRelation.BEHIND : WalRelation.DIVERGED;
    }

    @Override
    public void follow(Upstream upstream, String slot, String name) throws IOException {
        ModelServer primary = primaryAt(upstream);
        expect(Mode.STANDBY);
        source = Optional.of(primary);
        applicationName = name;
        if (crashesWhenItFollows) {
            kill();
        }
    }

    @Override
    public void rewind(Upstream upstream, String slot) throws IOException {
        copyFrom(upstream, slot);
    }

    @Override
    public void copyFrom(Upstream upstream, String slot) throws IOException {
        if (walledIn) {
            world.run(CONNECT_TIMEOUT_MILLIS);
        }
        Optional<ServerHealth.Fault> lacking =
                primaryAt(upstream).defect.filter(known -> known.cause() == ServerHealth.Cause.FILES);
        kill();
        hasData = false;
        corrupt = false;
        crashesWhenItFollows = false;
        foreign = false;
        defect = defect.filter(known -> known.cause() != ServerHealth.Cause.FILES).or(() -> lacking);
        fault = Optional.empty();
        log.clear();
        node.mayBeDisturbed();
        log.addAll(primaryAt(upstream).log);
        hasData = true;
        mode = Mode.STANDBY;
    }

    @Override
    public void promote(int timeline, Standbys first) throws IOException {
        expect(Mode.STANDBY);
        assertTrue(source.isEmpty(), "a standby is promoted while it follows");
        assertTrue(world.timelines.add(timeline), "two promotions take the timeline " + timeline);
        if (foreign && world.state.voters().size() > 1) {
            throw new IOException("timeline " + timeline + " cannot follow a foreign log");
        }
        foreign = false;
        standbys = first;
        mode = Mode.PRIMARY;
        append(timeline);
        expect(Mode.PRIMARY);
    }

    @Override
    public void configure(Definition definition, Standbys next) throws IOException {
        expect(Mode.PRIMARY);
        if (refusesChanges) {
            throw new IOException("the change is refused");
        }
        standbys = next;
    }

    @Override
    public void limitWrites(DiskPressure pressure) throws IOException {
        expect(Mode.PRIMARY);
        writeLimit = pressure;
    }

    @Override
    public Observation observe() throws IOException {
        expect(isPrimary() ? Mode.PRIMARY : Mode.STANDBY);
        flushedLsns.keySet().removeIf(name -> world.random.nextBoolean() && world.nodes.values().stream().noneMatch(
                other -> other.server.source.isPresent() && other.server.applicationName.equals(name) && reaches(other.server)));
        return new Observation(end(), source.filter(this::reaches).filter(this::isPrefixOf).isPresent(),
                Map.copyOf(flushedLsns), log.size(), 0, 0, corrupt);
    }

    @Override
    public void checkpoint() throws IOException {
        expect(Mode.PRIMARY);
        checkpoints++;
    }

    @Override
    public long pid() {
        return mode == Mode.STOPPED ? 0 : 1;
    }

    @Override
    public ServerAddress address() {
        return new ServerAddress(node.name, node.name, 1, 0);
    }

    @Override
    public String password() {
        return "";
    }

    @Override
    public void stop() {
        for (ModelNode other : world.nodes.values()) {
            IntStream.range(other.server.log.size(), log.size()).forEach(missing -> other.server.receive());
        }
        kill();
    }

    @Override
    public void kill() {
        mode = Mode.STOPPED;
        source = Optional.empty();
        waitingCommits.clear();
        flushedLsns.clear();
    }

    private void expect(Mode expected) throws IOException {
        node.mayBeDisturbed();
        if (mode != expected) {
            throw new IOException("the server is " + mode);
        }
    }

    private ModelServer primaryAt(Upstream upstream) throws IOException {
        ModelServer other = world.nodes.get(upstream.address().node()).server;
        if (!reaches(other) || !other.isPrimary() || other.end().timeline() != upstream.timeline()) {
            throw new IOException(upstream + " does not answer");
        }
        return other;
    }

    private boolean reaches(ModelServer other) {
        return other.mode != Mode.STOPPED && node.side == other.node.side && !walledIn;
    }

    private boolean isPrefixOf(ModelServer other) {
        return log.size() <= other.log.size() && other.log.get(log.size() - 1).equals(log.getLast());
    }

    private WalPosition end() {
        return new WalPosition(log.getLast().timeline(), log.size());
    }

    private void append(int timeline) {
        log.add(new Entry(timeline, world.nextNumber()));
    }
}
