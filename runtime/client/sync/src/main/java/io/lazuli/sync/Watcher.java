package io.lazuli.sync;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Collects the names that must be scanned. Where events are lost, it names their folder; where there are none, it says so. */
final class Watcher implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Watcher.class.getName());
    private static final int MAX_NAMES = 20_000;

    private final Path root;
    private final Runnable wake;
    private final Consumer<String> notices;
    /** A folder that is moved keeps its key, so the key's own path may be out of date. */
    private final Map<WatchKey, String> folders = new HashMap<>();
    private Set<String> names = new LinkedHashSet<>();
    private WatchService service;
    private boolean complete = true;

    Watcher(Path root, Runnable wake, Consumer<String> notices) {
        this.root = root;
        this.wake = wake;
        this.notices = notices;
    }

    void start() {
        try {
            service = root.getFileSystem().newWatchService();
            if (service.getClass().getSimpleName().startsWith("Polling")) {
                giveUp("Java gets no events on this system");
                return;
            }
            Thread.ofPlatform().daemon().name("sync-watcher").start(this::listen);
        } catch (IOException e) {
            giveUp(LocalFolder.reason(e));
        }
    }

    /** Whether every folder is watched. */
    synchronized boolean isComplete() {
        return complete;
    }

    /** @param prefix a folder with its slash */
    synchronized void watch(String prefix) {
        try {
            if (complete) {
                folders.put(root.resolve(prefix).register(service, ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY), prefix);
            }
        } catch (NoSuchFileException | NotDirectoryException | AccessDeniedException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot watch " + prefix + ", which the folder above will tell about", e);
        } catch (IOException e) {
            giveUp(LocalFolder.reason(e));
        }
    }

    synchronized Set<String> take() {
        Set<String> taken = names;
        names = new LinkedHashSet<>();
        return taken;
    }

    private synchronized void giveUp(String reason) {
        complete = false;
        notices.accept("Not all changes of the folder can be watched (" + reason + "), so it is scanned every few seconds.");
    }

    private void listen() {
        try {
            while (true) {
                collect(service.take());
            }
        } catch (ClosedWatchServiceException | InterruptedException end) {
            LOG.log(System.Logger.Level.TRACE, "the watcher ends", end);
        }
    }

    private synchronized void collect(WatchKey key) {
        boolean first = names.isEmpty();
        String prefix = folders.getOrDefault(key, "");
        for (WatchEvent<?> event : key.pollEvents()) {
            if (!(event.context() instanceof Path entry && LocalFolder.isDecodable(entry))) {
                names.add(SyncPaths.bare(prefix));
            } else if (prefix.isEmpty() || !entry.toString().equals(StateFolder.NAME)) {
                names.add(prefix + entry);
            }
        }
        if (!key.reset()) {
            folders.remove(key);
            names.add(SyncPaths.bare(prefix));
        }
        if (names.size() > MAX_NAMES) {
            names = new LinkedHashSet<>(Set.of(""));
        }
        if (first) {
            wake.run();
        }
    }

    @Override
    public void close() throws IOException {
        if (service != null) {
            service.close();
        }
    }
}
