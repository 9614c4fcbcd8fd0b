package io.lazuli.volume.keeper;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.Durability;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.spec.web.Barrier;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.volume.snapshot.MemoryPacks;
import io.lazuli.volume.snapshot.PackStore;
import io.lazuli.volume.snapshot.ProjectPermits;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.store.ChangeHints;
import io.lazuli.volume.store.StoredVolumes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Nodes with real directories and one store in memory. The test runs the passes of their keepers, and moves the clock. */
final class KeeperCloud implements Clock, AutoCloseable {

    static final InstanceKey KEY = new InstanceKey("wiki", "web", 0);
    static final VolumeMount DATA = new VolumeMount("data", "data", 1_000);

    final MemoryRowStore store = new MemoryRowStore();
    final VolumeCatalog catalog = new StoredVolumes(store, new ChangeHints());
    final PackStore packs = new MemoryPacks();
    final FormatLevel level;
    VolumeLayout layout = new VolumeLayout(KEY.deployment(), "default", 1, List.of(), false);
    boolean storageWorks = true;
    boolean seedIsCutShort;
    /** Unless a test changes it, volumes are those of an earlier release, whose lengths count. */
    Supplier<UUID> ids = UUID::randomUUID;
    private final Path directory;
    private final List<Node> nodes = new ArrayList<>();
    private final AtomicLong millis = new AtomicLong(1_000_000);

    KeeperCloud(Path directory) {
        this(directory, FormatLevel.UNDERSTOOD.highest());
    }

    KeeperCloud(Path directory, int level) {
        this.level = FormatLevel.at(level);
        this.directory = directory;
    }

    static InstanceSpec version(int number) {
        return version(number, DATA);
    }

    static InstanceSpec version(int number, VolumeMount... mounts) {
        return version(number, ImageOptions.NONE, mounts);
    }

    static InstanceSpec version(int number, ImageOptions image, VolumeMount... mounts) {
        return new InstanceSpec(KEY, number, "digest", RoleKind.WEB, "", Isolation.PROCESS, Map.of(), 1, 1,
                RoleOptions.NONE.withImage(image).withVolumes(new VolumeOptions(List.of(mounts), false, "", 0)))
                .withVolumeVersion(new VolumeVersion(number, 0, false)).ofDeployment(1, false);
    }

    static InstanceSpec durable(int number) {
        InstanceSpec plain = version(number);
        return new InstanceSpec(KEY, number, "digest", RoleKind.WEB, "", Isolation.PROCESS, Map.of(), 1, 1,
                plain.options().withVolumes(new VolumeOptions(List.of(DATA), false, "", 0, Durability.WRITES, true)))
                .withVolumeVersion(plain.volumeVersion()).ofDeployment(1, false);
    }

    Node node(String name) {
        nodes.add(new Node(name));
        return nodes.getLast();
    }

    Volume volume() {
        return catalog.of(KEY).getFirst();
    }

    void changeHome(UnaryOperator<VolumeHome> change) {
        catalog.update(KEY, all -> all.stream().map(volume -> volume.withHome(change.apply(volume.home()))).toList());
    }

    List<Snapshot> snapshots(Cause cause) {
        return volume().history().snapshots().stream().filter(one -> one.cause() == cause).toList();
    }

    String textOf(Snapshot snapshot) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new SnapshotReader(packs, snapshot.root()).copyFile("page", out);
        return out.toString(StandardCharsets.UTF_8);
    }

    void advance(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    @Override
    public long epochMillis() {
        return millis.get();
    }

    @Override
    public long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis.get());
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.keeper.close());
    }

    private PackStore packs(String volumeId, String tag) {
        if (!storageWorks) {
            throw new IllegalStateException("the storage is full");
        }
        return packs;
    }

    /** It has one file, and never waits for its volume. */
    final class Program implements InstanceVolumes.User {
        InstanceVolumes.Attachment attachment;
        Duration pauseTime = Duration.ZERO;
        int pauses;
        String evicted = "";
        OptionalLong leaseDeadlineNanos = OptionalLong.empty();
        private int questions;

        String read() throws IOException {
            return Files.readString(attachment.directoryOf(DATA).resolve("page"));
        }

        void write(String text) throws IOException {
            Files.writeString(attachment.directoryOf(DATA).resolve("page"), text);
        }

        @Override
        public void seed(VolumeMount mount, Path empty) throws IOException {
            if (seedIsCutShort) {
                Files.writeString(empty.resolve("half"), "");
                throw new IOException("the copy was cut short");
            }
            Files.writeString(empty.resolve("page"), "seed");
        }

        @Override
        public void followLease(Supplier<OptionalLong> deadlineNanos) {
            leaseDeadlineNanos = deadlineNanos.get();
        }

        @Override
        public boolean isCancelled() {
            return questions++ > 0;
        }

        @Override
        public void evict(String reason) {
            evicted = reason;
        }

        @Override
        public Set<Long> pids() {
            return Set.of();
        }

        @Override
        public Pause pause() {
            pauses++;
            return new Pause() {
                @Override
                public boolean hasHeld() {
                    return true;
                }

                @Override
                public void close() {
                    advance(pauseTime);
                    pauseTime = Duration.ZERO;
                }
            };
        }
    }

    /** Its keeper, and an agent that obeys the obstacles. */
    final class Node {
        final String name;
        private final DirectoryLocks locks = new DirectoryLocks();
        /** Null while the instance does not run. */
        Program program;
        private Optional<InstanceSpec> assigned = Optional.empty();
        private NodeLife life;
        private VolumeUsers users;
        private VolumeKeeper keeper;

        Node(String name) {
            this.name = name;
            crash();
        }

        void crash() {
            Optional.ofNullable(keeper).ifPresent(VolumeKeeper::close);
            program = null;
            life = new NodeLife(UUID.randomUUID().toString(), () -> true, new AtomicBoolean());
            users = new VolumeUsers(context(), () -> { });
            users.assign(assigned.stream().toList());
            keeper = new VolumeKeeper(context(), KEY, users, () -> { });
        }

        KeeperContext context() {
            return new KeeperContext(name, directory.resolve(name), catalog, KeeperCloud.this::packs, spec -> true,
                    deployment -> layout, KeeperCloud.this, () -> ids.get(), Duration.ofMinutes(1), new ProjectPermits(1, 1),
                    level, locks, life);
        }

        Path top() {
            return directory.resolve(name).resolve(volume().id());
        }

        /** @param spec null for none */
        void assign(InstanceSpec spec) {
            Optional<InstanceSpec> next = Optional.ofNullable(spec);
            if (!next.map(InstanceSpec::copy).equals(assigned.map(InstanceSpec::copy))) {
                stop();
            }
            assigned = next;
            users.assign(next.stream().toList());
        }

        void run(InstanceSpec spec) throws IOException, InterruptedException {
            assign(spec);
            settle();
        }

        void settle() throws IOException, InterruptedException {
            for (int round = 0; round < 4; round++) {
                step();
            }
        }

        void step() throws IOException, InterruptedException {
            keeper.pass(true, true);
            if (obstacle().filter(found -> found.kind().compareTo(Obstacle.Kind.FROZEN) > 0).isPresent()) {
                stop();
            } else if (assigned.isPresent() && obstacle().isEmpty() && program == null) {
                program = attach(assigned.get());
            }
        }

        Program attach(InstanceSpec spec) throws IOException, InterruptedException {
            Program started = new Program();
            users.enqueue(spec);
            started.attachment = users.attach(spec, started);
            return started;
        }

        Optional<Obstacle> obstacle() {
            return assigned.flatMap(users::obstacle);
        }

        Optional<SnapshotEndpoint.Reply> storeChanges() throws InterruptedException {
            return keeper.storeChanges();
        }

        Barrier barrier() {
            return users.gateOf(assigned.orElseThrow()).barrier();
        }

        boolean isStalled() {
            return users.gateOf(assigned.orElseThrow()).stalled();
        }

        Barrier.Outcome confirm(Barrier barrier) throws InterruptedException {
            return keeper.confirm().apply(barrier);
        }

        void renewLease() {
            keeper.renewLease();
        }

        void announceStop(boolean planned) {
            life.stopsByPlan().set(planned);
        }

        void watch() {
            keeper.watchDuringPass();
        }

        private void stop() {
            if (program != null) {
                program.attachment.close();
                program = null;
            }
        }
    }
}
