package io.lazuli.fleet.upgrade;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.service.DeploymentInstances;
import io.lazuli.service.FailureHistory;
import io.lazuli.service.blobs.UpgradeArchive;
import io.lazuli.storage.store.MemoryRowStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Real agents on nodes that only pretend to restart. */
final class SimulatedCloud implements UpgradeStore, UpgradeArchive, DeploymentInstances {

    static final long STAGED_AT_MILLIS = 1_000;
    static final String OLD = "installed";
    static final String NEW = "b".repeat(64);
    static final int TIMEOUT_SECONDS = 600;

    private static final int MAX_ROUNDS = 10_000;

    final ManualClock clock = new ManualClock(1);
    /** What the events tell. */
    FailureHistory failures = epochMillis -> Set.of();
    final List<Machine> machines = List.of(new Machine("a"), new Machine("b"), new Machine("c"));
    final CloudUpgrades orders = new CloudUpgrades("a", Optional.of(machines.getFirst()), this, this, machines.getFirst(),
            applicationsOf(machines.getFirst()));
    final List<String> restarts = new ArrayList<>();
    List<String> missingCopies = List.of();
    List<String> ofRoot = List.of();
    /** Whether the next write is applied, but its answer is lost. */
    boolean losesAnswer;
    Supplier<List<Instance>> instances = List::of;
    /** Whether the old version is one that neither records nor checks applications. */
    boolean oldIgnoresApplications;
    private final UpgradeStore stored = new UpgradeStore.InRows(new MemoryRowStore());

    private ApplicationCheck applicationsOf(Machine machine) {
        return new ApplicationCheck(this, epochMillis -> failures.failingAt(epochMillis), Optional.of(machine), this, clock);
    }

    void round() {
        clock.advanceMillis(2_000);
        machines.stream().filter(machine -> machine.on).forEach(Machine::reconcile);
    }

    void runUntil(BooleanSupplier condition) {
        for (int rounds = 0; !condition.getAsBoolean(); rounds++) {
            assertTrue(rounds < MAX_ROUNDS, () -> read().toString());
            round();
        }
    }

    Rollout settle() {
        runUntil(() -> !read().active());
        return read().rollout();
    }

    List<String> versions() {
        return machines.stream().map(Machine::version).toList();
    }

    @Override
    public UpgradeState read() {
        return stored.read();
    }

    @Override
    public UpgradeState update(UnaryOperator<UpgradeState> change) {
        stored.update(change);
        if (losesAnswer) {
            throw new CancellationException("the leader is lost");
        }
        return read();
    }

    @Override
    public ApplicationBaseline baseline(String sha256) {
        return stored.baseline(sha256);
    }

    @Override
    public void updateBaseline(String sha256, UnaryOperator<ApplicationBaseline> change) {
        stored.updateBaseline(sha256, change);
    }

    @Override
    public List<Instance> desired() {
        return instances.get();
    }

    @Override
    public void write(String sha256, long sizeBytes, InputStream content) {}

    @Override
    public Optional<Long> sizeBytes(String sha256) {
        return Optional.of(1L);
    }

    @Override
    public void copyTo(Path file) {}

    @Override
    public void delete() {}

    final class Machine implements NodeProcess, CloudHealth {

        boolean on = true;
        boolean failsTrials;
        boolean staysOff;
        String refusal = "";
        private final String name;
        private String selected = OLD;
        private String running;
        private int starts;
        private RolloutAgent agent;

        Machine(String name) {
            this.name = name;
            boot();
        }

        /** As after a crash or a power cut. */
        void boot() {
            running = selected;
            starts++;
            agent = new RolloutAgent(name, this, SimulatedCloud.this, SimulatedCloud.this, this, applicationsOf(this), clock,
                    Duration.ofSeconds(10));
        }

        private void reconcile() {
            UpgradeState state = read();
            boolean hasTurn = state.active() && state.rollout().kind() == Rollout.Kind.UPGRADE
                    && state.rollout().phase() == Rollout.Phase.RUNNING
                    && state.rollout().turn().equals(new Rollout.Step(name, Rollout.StepState.WAITING, ""));
            if (hasTurn && oldIgnoresApplications && running.equals(OLD)) {
                restart(update(now -> now.restarting(name, incarnation(), OLD)).target(name), Duration.ZERO);
            } else {
                agent.reconcile();
            }
        }

        @Override
        public void restart(Optional<String> version, Duration timeout) {
            assertTrue(machines.stream().allMatch(other -> other.on && !other.onTrial()), "one node at a time");
            assertTrue(version.isEmpty() || read().upgrade() != null, "the level is held before a switch");
            restarts.add(name);
            boot();
            on = !staysOff;
            running = failsTrials ? selected : version.orElse(selected);
        }

        @Override
        public String incarnation() {
            return name + starts;
        }

        @Override
        public OptionalLong stagedAtMillis(String sha256) {
            return OptionalLong.of(STAGED_AT_MILLIS);
        }

        @Override
        public String version() {
            return running;
        }

        @Override
        public void checkUpgradable() throws IOException {
            if (!refusal.isEmpty()) {
                throw new IOException(refusal);
            }
        }

        @Override
        public String stage(String sha256, long sizeBytes, ArchiveSource source, int formatLevel) {
            return "2.0";
        }

        @Override
        public void checkRestart(Optional<String> version) {}

        @Override
        public void prepare(String version) {}

        @Override
        public boolean onTrial() {
            return !running.equals(selected);
        }

        @Override
        public void confirm() {
            selected = running;
        }

        @Override
        public void deleteOtherVersions() {
            assertNull(read().upgrade(), "a rollback needs the previous version");
        }

        @Override
        public int formatLevel() {
            return FormatLevel.FLEET;
        }

        @Override
        public List<String> nodes() {
            return machines.stream().filter(machine -> machine.on).map(machine -> machine.name).toList();
        }

        @Override
        public List<String> nodesOfRoot() {
            return ofRoot;
        }

        @Override
        public boolean serves() {
            return true;
        }

        @Override
        public void withdraw() {}

        @Override
        public List<String> obstacles(List<String> expected, String except) {
            return nodes().size() == machines.size() ? missingCopies : List.of("a node is not up");
        }
    }
}
