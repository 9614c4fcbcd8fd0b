package io.lazuli.sync;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.lazuli.kernel.pacing.Backoff;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A folder that is synced with a {@link MemoryCloud}. Its fields say how the next run goes. */
final class Device {

    /** A run that watches. */
    record Watching(FolderSync sync, FutureTask<SyncStatus> end) implements AutoCloseable {

        SyncStatus status() throws Exception {
            return end.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }

        @Override
        public void close() {
            sync.stop();
            assertDoesNotThrow(this::status);
        }
    }

    static final long PATIENCE_SECONDS = 120;

    final Path root;
    final BlockingQueue<SyncEvent> events = new LinkedBlockingQueue<>();
    /** Such as "upload a.txt". */
    final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    volatile MemoryCloud.Hook hook = (request, name) -> {};
    volatile Runnable beforeStep = () -> {};
    Direction direction = Direction.BOTH;
    String address = "account/container";
    int deletionLimit = SyncOptions.DEFAULT_DELETION_LIMIT;
    boolean syncedBefore;
    Duration connectTimeout = Duration.ofSeconds(PATIENCE_SECONDS);

    private final MemoryCloud cloud;

    Device(Path root, MemoryCloud cloud) {
        this.root = root;
        this.cloud = cloud;
    }

    FolderSync sync() {
        SyncTiming timing = new SyncTiming(
                Clock.system(ZoneOffset.UTC), Duration.ZERO, Duration.ofMillis(50), Duration.ofMillis(100), connectTimeout,
                Backoff.exponential(1, 20), () -> beforeStep.run());
        Remote remote = cloud.remote(address, (request, name) -> {
            requests.add(request + " " + name);
            hook.at(request, name);
        });
        String name = root.getFileName().toString();
        return new FolderSync(new SyncOptions(root, direction, name, List.of(), deletionLimit, syncedBefore),
                remote, events::add, timing);
    }

    SyncStatus once() throws IOException, RemoteException {
        events.clear();
        requests.clear();
        return sync().once();
    }

    /** A run that leaves nothing undone. */
    Device settle() throws IOException, RemoteException {
        SyncStatus status = once();
        assertEquals(Optional.empty(), status.question());
        assertEquals(List.of(), status.problems());
        assertEquals(0, status.pending());
        return this;
    }

    Watching watch() {
        events.clear();
        FolderSync sync = sync();
        FutureTask<SyncStatus> end = new FutureTask<>(sync::watch);
        Thread.ofPlatform().daemon().start(end);
        return new Watching(sync, end);
    }

    /** Drops the events before it. */
    SyncEvent await(SyncEvent.Kind kind, String path) throws InterruptedException {
        while (true) {
            SyncEvent event = events.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertNotNull(event, kind + " " + path);
            if (event.kind() == kind && event.path().equals(path)) {
                return event;
            }
        }
    }

    List<String> requests(String request) {
        return List.copyOf(requests).stream().filter(line -> line.startsWith(request + " "))
                .map(line -> line.substring(request.length() + 1)).sorted().toList();
    }

    Device write(String name, String text) {
        try {
            Files.createDirectories(root.resolve(name).getParent());
            Path whole = Files.writeString(root.resolveSibling(root.getFileName() + ".new"), text);
            Files.move(whole, root.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Device rename(String from, String to) throws IOException {
        Files.createDirectories(root.resolve(to).getParent());
        Files.move(root.resolve(from), root.resolve(to), StandardCopyOption.ATOMIC_MOVE);
        return this;
    }

    /** The files with their texts, and the empty folders with a slash. */
    Map<String, String> texts() throws IOException {
        Map<String, String> all = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.skip(1).filter(path -> !path.startsWith(root.resolve(StateFolder.NAME))).toList()) {
                if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
                    all.put(root.relativize(path).toString(), Files.readString(path));
                } else if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && LocalFolder.isEmpty(path)) {
                    all.put(root.relativize(path) + "/", "");
                }
            }
        }
        return all;
    }
}
