package io.lazuli.gateway;

import io.lazuli.gateway.http.Page;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.spec.packages.PageContent;
import io.lazuli.spec.role.PageFile;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The deployments' own pages for errors and maintenance. It reads each into memory when the catalog names it, so that no request
 * waits for the storage. Until then a role keeps its former page, or has the gateway's. Thread-safe.
 */
final class CustomPages implements AutoCloseable {

    static final long MAX_TOTAL_BYTES = 64 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(CustomPages.class);
    private static final int MAX_READERS = 2;
    private static final Backoff BACKOFF = Backoff.linear(250, 30_000);

    private record Slot(String deployment, String role, boolean staged, boolean maintenance) {

        Slot(WebRoleInfo role, boolean maintenance) {
            this(role.deployment(), role.role(), role.staged(), maintenance);
        }
    }

    private record Retry(int failures, long dueNanos) {}

    private final Clock clock;
    /** It has no thread until a page is named, and at most one task for each pending file. */
    private final ExecutorService readers =
            Executors.newFixedThreadPool(MAX_READERS, Thread.ofVirtual().name("gateway-pages-", 1).factory());
    /** Event loops read it without the lock, which guards the other collections. */
    private final Map<Slot, PageContent> shown = new ConcurrentHashMap<>();
    private final Map<Slot, PageFile> wanted = new HashMap<>();
    private final Map<PageFile, PageContent> loaded = new HashMap<>();
    private final Map<PageFile, String> owners = new HashMap<>();
    /** The sizes of the pages that did not fit. They are read again when they do. */
    private final Map<PageFile, Integer> evictedBytes = new HashMap<>();
    private final Set<PageFile> pending = new HashSet<>();
    /** Of the pending files whose last read has failed. */
    private final Map<PageFile, Retry> retries = new ConcurrentHashMap<>();
    private volatile Function<PageFile, CompletionStage<PageContent>> source =
            file -> CompletableFuture.failedStage(new IllegalStateException("the gateway has no packages"));

    CustomPages(Clock clock) {
        this.clock = clock;
    }

    void readFrom(Function<PageFile, CompletionStage<PageContent>> packages) {
        source = packages;
    }

    /** Returns the role's page with the status and headers of {@code own}, or {@code own} if it has none. */
    Page error(WebRoleInfo role, Page own) {
        return replace(new Slot(role, false), own);
    }

    /** As {@link #error}, with the page for maintenance. */
    Page maintenance(WebRoleInfo role, Page own) {
        return replace(new Slot(role, true), own);
    }

    private Page replace(Slot slot, Page own) {
        PageContent content = shown.get(slot);
        return content == null ? own : own.withContent(content);
    }

    synchronized void update(List<WebRoleInfo> roles) {
        wanted.clear();
        owners.clear();
        for (WebRoleInfo role : roles) {
            want(role, false, role.policy().errorPage());
            want(role, true, role.policy().maintenancePage());
        }
        loaded.keySet().retainAll(owners.keySet());
        evictedBytes.keySet().retainAll(owners.keySet());
        shown.keySet().retainAll(wanted.keySet());
        showLoaded();
        loadMissing();
    }

    /** The catalog names only projects with their own network. */
    private void want(WebRoleInfo role, boolean maintenance, PageFile file) {
        if (file.isSet()) {
            wanted.put(new Slot(role, maintenance), file);
            owners.putIfAbsent(file, role.exposure().hasOwnNetwork() ? "project " + role.exposure().project()
                    : "deployment " + role.deployment());
        }
    }

    private void loadMissing() {
        long freeBytes = MAX_TOTAL_BYTES - sizeBytes(loaded.values());
        for (PageFile file : owners.keySet()) {
            int knownBytes = evictedBytes.getOrDefault(file, 0);
            if (!loaded.containsKey(file) && knownBytes <= freeBytes && pending.add(file)) {
                freeBytes -= knownBytes;
                schedule(file, 0);
            }
        }
    }

    private void showLoaded() {
        wanted.forEach((slot, file) -> shown.compute(slot, (same, former) -> loaded.getOrDefault(file, former)));
    }

    /** Reads the files again whose backoff has passed. */
    void retryFailed() {
        retries.forEach((file, retry) -> {
            if (clock.nanos() - retry.dueNanos() >= 0 && retries.remove(file, retry)) {
                schedule(file, retry.failures());
            }
        });
    }

    private synchronized void schedule(PageFile file, int failures) {
        if (owners.containsKey(file) && !readers.isShutdown()) {
            readers.execute(() -> load(file, failures));
        } else {
            pending.remove(file);
        }
    }

    private void load(PageFile file, int failures) {
        try {
            add(file, source.apply(file).toCompletableFuture().get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | RuntimeException e) {
            LOG.atLevel(failures == 0 ? Level.WARN : Level.DEBUG).log("The gateway keeps trying to load the page {} of package "
                    + "{}: {}", file.path(), file.packageDigest(), Failures.cause(e).getMessage());
            retries.put(file, new Retry(failures + 1, clock.nanos() + BACKOFF.delay(failures + 1).toNanos()));
        }
    }

    private static long sizeBytes(Collection<PageContent> pages) {
        return pages.stream().distinct().mapToLong(page -> page.bytes().length).sum();
    }

    private synchronized void add(PageFile file, PageContent content) {
        pending.remove(file);
        if (!owners.containsKey(file)) {
            return;
        }
        evictedBytes.remove(file);
        loaded.put(file, content);
        showLoaded();
        if (sizeBytes(shown.values()) > MAX_TOTAL_BYTES) {
            while (sizeBytes(loaded.values()) > MAX_TOTAL_BYTES) {
                evictFromLargestOwner();
            }
            // This drops the former pages too.
            shown.values().retainAll(Set.copyOf(loaded.values()));
        }
    }

    private void evictFromLargestOwner() {
        Map<String, Long> bytesByOwner = loaded.keySet().stream()
                .collect(Collectors.groupingBy(owners::get, Collectors.summingLong(this::loadedBytes)));
        PageFile file = Collections.max(loaded.keySet(), Comparator
                .comparingLong((PageFile each) -> bytesByOwner.get(owners.get(each))).thenComparingInt(this::loadedBytes));
        evictedBytes.put(file, loaded.remove(file).bytes().length);
        LOG.warn("The gateway does not show the page {} of {}, because all pages take more than {} MiB. Make some smaller.",
                file.path(), owners.get(file), MAX_TOTAL_BYTES >> 20);
    }

    private int loadedBytes(PageFile file) {
        return loaded.get(file).bytes().length;
    }

    @Override
    public synchronized void close() {
        readers.shutdownNow();
    }
}
