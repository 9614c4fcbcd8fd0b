package io.lazuli.fleet.upgrade;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.service.blobs.UpgradeArchive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Real agents on nodes that only pretend to restart. */
final class SimulatedCloud implements UpgradeStore, UpgradeArchive {

    static final String OLD = "installed";
    static final String NEW = "b".repeat(64);
    static final int TIMEOUT_SECONDS = 600;

    private static final int MAX_ROUNDS = 10_000;

    final ManualClock clock = new ManualClock(1);
    final List<Machine> machines = List.of(new Machine("a"), new Machine("b"), new Machine("c"));
    final CloudUpgrades orders = new CloudUpgrades("a", Optional.of(machines.getFirst()), this, this, machines.getFirst());
    final List<String> restarts = new ArrayList<>();
    List<String> missingCopies = List.of();
    List<String> ofRoot = List.of();
    /** Whether the next write is applied, but its answer is lost. */
    boolean losesAnswer;
    private byte[] stored = ApiJson.write(UpgradeState.NONE);

    void round() {
        clock.advanceMillis(2_000);
        machines.stream().filter(machine -> machine.on).forEach(machine -> machine.agent.reconcile());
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
        return ApiJson.read(stored, UpgradeState.class);
    }

    @Override
    public UpgradeState update(UnaryOperator<UpgradeState> change) {
        stored = ApiJson.write(change.apply(read()));
        if (losesAnswer) {
            throw new CancellationException("the leader is lost");
        }
        return read();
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
            agent = new RolloutAgent(name, this, SimulatedCloud.this, SimulatedCloud.this, this, clock, Duration.ofSeconds(10));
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
