package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.spec.web.AnswerGate;
import io.lazuli.spec.web.Barrier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keepers of a node: one for each instance or group whose volumes it needs, holds or once held. Any thread. */
final class VolumeKeepers implements InstanceVolumes, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeKeepers.class);
    private static final long IDLE_THREAD_SECONDS = 30;
    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private final KeeperContext context;
    private final ActorSystem<?> system;
    /** A keeper takes two, and more to renew a lease. They are not virtual, because they spend their time in system calls. */
    private final ExecutorService threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_THREAD_SECONDS, TimeUnit.SECONDS,
            new SynchronousQueue<>(), Thread.ofPlatform().daemon().name("volume-", 1).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final Map<InstanceKey, KeeperRunner> runners = new ConcurrentHashMap<>();
    /** The records come later, and a volume that the disk watch saw only then would count as growth. */
    private final Map<Path, InstanceKey> foundAtStart;
    private volatile Runnable listener = () -> { };

    /** It blocks. */
    VolumeKeepers(KeeperContext context, ActorSystem<?> system) {
        this.context = context;
        this.system = system;
        this.foundAtStart = LocalVolume.instancesIn(context.directory());
    }

    void wake(InstanceKey instance) {
        withRunner(instance, KeeperRunner::wake);
    }

    CompletionStage<SnapshotEndpoint.Reply> storeChanges(InstanceKey instance) {
        CompletableFuture<SnapshotEndpoint.Reply> reply = new CompletableFuture<>();
        withRunner(instance, runner -> runner.storeChanges(reply));
        return reply;
    }

    /** Finds the volumes of which no hint has told, as after a start. Returns the directories without a record. It blocks. */
    List<Path> survey() throws IOException {
        Set<Path> unknown = new TreeSet<>(LocalVolume.allIn(context.directory()));
        for (Volume volume : context.catalog().all()) {
            VolumeHome home = volume.home();
            if (unknown.remove(context.directory().resolve(volume.id())) || home.directories().contains(context.node())
                    || home.moveTarget().equals(context.node()) || volume.protection().standby().equals(context.node())) {
                wake(volume.unit());
            }
        }
        return unknown.stream().filter(Files::exists).toList();
    }

    /** The action is atomic with {@link #retireIfIdle}, so no request reaches an actor that stops. It must not block. */
    private KeeperRunner withRunner(InstanceKey instance, Consumer<KeeperRunner> action) {
        return runners.compute(instance, (key, present) -> {
            KeeperRunner runner = present == null ? new KeeperRunner(context, key, this, threads) : present;
            action.accept(runner);
            return runner;
        });
    }

    /** Returns whether the instance's runner is removed. Its actor must then stop without another pass. */
    boolean retireIfIdle(InstanceKey instance) {
        return runners.computeIfPresent(instance, (key, runner) -> runner.isIdle() ? null : runner) == null;
    }

    /** Any thread may need a keeper at once, so its actor is no child of another. */
    <T> ActorRef<T> spawn(Behavior<T> behavior) {
        return system.systemActorOf(behavior, "volume-keeper-" + UUID.randomUUID(), Props.empty());
    }

    void reportObstacleChange() {
        listener.run();
    }

    @Override
    public void assign(List<InstanceSpec> instances) {
        Map<InstanceKey, InstanceSpec> byKey = new TreeMap<>();
        instances.forEach(spec -> byKey.putIfAbsent(spec.key(), spec));
        Map<InstanceKey, List<InstanceSpec>> byUnit =
                byKey.values().stream().collect(Collectors.groupingBy(InstanceSpec::volumeUnit));
        Stream.concat(byUnit.keySet().stream(), runners.keySet().stream()).toList().forEach(key -> withRunner(key, runner -> {
            if (runner.users.assign(byUnit.getOrDefault(key, List.of()))) {
                runner.wake();
            }
        }));
    }

    @Override
    public Optional<Obstacle> obstacle(InstanceSpec spec) {
        return withRunner(spec.volumeUnit(), runner -> { }).users.obstacle(spec);
    }

    @Override
    public void onChange(Runnable other) {
        listener = other;
    }

    @Override
    public Attachment attach(InstanceSpec spec, User user) throws IOException, InterruptedException {
        return withRunner(spec.volumeUnit(), runner -> {
            runner.users.enqueue(spec);
            runner.wake();
        }).users.attach(spec, user);
    }

    @Override
    public CompletionStage<Void> flush() {
        return CompletableFuture.allOf(List.copyOf(runners.keySet()).stream().map(instance -> {
            CompletableFuture<Void> done = new CompletableFuture<>();
            withRunner(instance, runner -> runner.flush(done));
            return done;
        }).toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public Optional<AnswerGate> gateOf(InstanceSpec spec) {
        VolumeOptions options = spec.options().volumes();
        return !options.isDurable() && !options.automaticFailover() ? Optional.empty()
                : Optional.of(withRunner(spec.volumeUnit(), runner -> { }).users.gateOf(spec));
    }

    @Override
    public CompletionStage<Barrier.Outcome> confirm(Barrier barrier) {
        CompletableFuture<Barrier.Outcome> outcome = new CompletableFuture<>();
        withRunner(barrier.unit(), runner -> runner.confirm(barrier, outcome));
        return outcome;
    }

    @Override
    public void announceStop(boolean planned) {
        if (context.life().stopsByPlan().getAndSet(planned) != planned) {
            List.copyOf(runners.keySet()).forEach(this::wake);
        }
    }

    @Override
    public Map<Path, InstanceKey> directories() {
        Map<Path, InstanceKey> directories = new HashMap<>(foundAtStart);
        runners.values().forEach(
                runner -> runner.users.views().forEach(view -> directories.put(view.local().data(), view.volume().instance())));
        return directories;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (threads.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                runners.values().forEach(KeeperRunner::close);
            } else {
                LOG.warn("The work on a volume has not ended within {} s", CLOSE_TIMEOUT_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
