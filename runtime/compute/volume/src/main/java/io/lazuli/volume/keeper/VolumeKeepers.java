package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keepers of a node: one for each instance whose volumes it needs, holds or once held. */
final class VolumeKeepers implements InstanceVolumes, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeKeepers.class);
    private static final long IDLE_THREAD_SECONDS = 30;
    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private final KeeperContext context;
    /** Each keeper takes at most two. They are not virtual, because they spend their time in system calls. */
    private final ExecutorService threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_THREAD_SECONDS, TimeUnit.SECONDS,
            new SynchronousQueue<>(), Thread.ofPlatform().daemon().name("volume-", 1).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final Map<InstanceKey, KeeperRunner> runners = new HashMap<>();
    /** The records come later, and a volume that the disk watch saw only then would count as growth. */
    private final Map<Path, InstanceKey> foundAtStart;
    private volatile Runnable listener = () -> { };

    /** It blocks. */
    VolumeKeepers(KeeperContext context) {
        this.context = context;
        this.foundAtStart = LocalVolume.instancesIn(context.directory());
    }

    synchronized void wake(InstanceKey instance) {
        runnerOf(instance).wake();
    }

    synchronized CompletionStage<SnapshotEndpoint.Reply> storeChanges(InstanceKey instance) {
        return runnerOf(instance).storeChanges();
    }

    synchronized void tick() {
        runners.values().removeIf(KeeperRunner::canRetire);
        runners.values().forEach(KeeperRunner::tick);
    }

    /** Finds the volumes of which no hint has told, as after a start. Returns the directories without a record. It blocks. */
    List<Path> survey() throws IOException {
        Set<Path> unknown = new TreeSet<>(LocalVolume.allIn(context.directory()));
        for (Volume volume : context.catalog().all()) {
            VolumeHome home = volume.home();
            if (unknown.remove(context.directory().resolve(volume.id())) || home.directories().contains(context.node())
                    || home.moveTarget().equals(context.node())) {
                wake(volume.instance());
            }
        }
        return unknown.stream().filter(Files::exists).toList();
    }

    private KeeperRunner runnerOf(InstanceKey instance) {
        return runners.computeIfAbsent(instance, key -> new KeeperRunner(context, key, threads, () -> listener.run()));
    }

    @Override
    public synchronized void assign(List<InstanceSpec> instances) {
        Map<InstanceKey, InstanceSpec> byKey = new HashMap<>();
        instances.forEach(spec -> byKey.putIfAbsent(spec.key(), spec));
        byKey.keySet().forEach(this::runnerOf);
        runners.forEach((key, runner) -> {
            if (runner.users().assign(Optional.ofNullable(byKey.get(key)))) {
                runner.wake();
            }
        });
    }

    @Override
    public synchronized Optional<Obstacle> obstacle(InstanceSpec spec) {
        return runnerOf(spec.volumeOwner()).users().obstacle(spec);
    }

    @Override
    public void onChange(Runnable other) {
        listener = other;
    }

    @Override
    public Attachment attach(InstanceSpec spec, User user) throws IOException, InterruptedException {
        KeeperRunner runner;
        synchronized (this) {
            runner = runnerOf(spec.volumeOwner());
            runner.users().enqueue(spec);
            runner.wake();
        }
        return runner.users().attach(spec, user);
    }

    @Override
    public synchronized CompletionStage<Void> flush() {
        return CompletableFuture.allOf(runners.values().stream().map(KeeperRunner::flush).toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public synchronized Map<Path, InstanceKey> directories() {
        Map<Path, InstanceKey> directories = new HashMap<>(foundAtStart);
        runners.forEach((key, runner) -> runner.users().views().forEach(view -> directories.put(view.local().data(), key)));
        return directories;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("The work on a volume has not ended within {} s", CLOSE_TIMEOUT_SECONDS);
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        synchronized (this) {
            runners.values().forEach(KeeperRunner::close);
        }
    }
}
