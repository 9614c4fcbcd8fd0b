package io.lazuli.builder.work;

import io.lazuli.host.place.BuildCacheName;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The caches of a node between builds. A build moves its cache into its own directory, and moves it back when its processes
 * have ended. So after a crash the cache goes with the build's other files. Any thread; blocks.
 */
final class BuildCaches {

    private static final Logger LOG = LoggerFactory.getLogger(BuildCaches.class);
    private static final String STAMP = "stamp";
    /** After so many failed builds in a row, the cache may be the cause. */
    private static final int MAX_FAILURES = 3;

    /** A cache that a build has taken. */
    record Lease(String name, Path directory, UUID kind, int failures) {

        /** The build sees only this. */
        Path files() {
            return directory.resolve("files");
        }
    }

    private final Path root;
    private final BuildDirectories directories;
    private final BuildLimits limits;
    private final Clock clock;
    private final UUID boot;

    BuildCaches(Path data, BuildDirectories directories, BuildLimits limits, Clock clock, UUID boot) {
        this.root = data.resolve(BuildCacheName.PARENT);
        this.directories = directories;
        this.limits = limits;
        this.clock = clock;
        this.boot = boot;
    }

    /** On systems other than Linux, each start of the node counts as a boot. */
    static UUID currentBoot() {
        try {
            return UUID.fromString(Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip());
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("The caches of builds last only until the node ends: {}", e.toString());
            return UUID.randomUUID();
        }
    }

    /** Moves the job's cache to the directory, or makes an empty one there. */
    synchronized Lease take(BuildJob job, String kind, Path directory, Consumer<String> log) throws IOException {
        Path kept = root.resolve(job.cacheName());
        UUID kindId = UUID.nameUUIDFromBytes(kind.getBytes(StandardCharsets.UTF_8));
        Optional<CacheStamp> usable = stampOf(kept).filter(stamp -> stamp.kind().equals(kindId) && !job.freshCache());
        if (usable.isPresent()) {
            Files.move(kept, directory);
        } else {
            directories.discard(kept);
        }
        log.accept(usable.map(stamp -> "Using the cache of earlier builds (" + Sizes.format(stamp.bytes()) + ").")
                .orElse("Starting with an empty cache."));
        Lease lease = new Lease(job.cacheName(), directory, kindId, usable.map(CacheStamp::failures).orElse(0));
        if (!Files.isDirectory(lease.files(), LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(lease.files());
            Files.createDirectories(lease.files());
        }
        return lease;
    }

    /** Keeps a cache for the next build, unless it is too large or suspect. */
    synchronized void giveBack(Lease lease, long bytes, int failures, Consumer<String> log) throws IOException {
        if (bytes > limits.cacheBytes()) {
            log.accept("The cache is not kept: it has " + Sizes.format(bytes) + ", and lazuli.builds.cache.max-size is "
                    + Sizes.format(limits.cacheBytes()) + ".");
        } else if (failures >= MAX_FAILURES) {
            log.accept("The cache is not kept, because " + failures + " builds in a row have failed with it.");
        } else {
            Files.writeString(lease.directory().resolve(STAMP),
                    new CacheStamp(lease.kind(), boot, bytes, clock.epochMillis(), failures).text());
            DurableFiles.createPrivateDirectory(root);
            Files.move(lease.directory(), root.resolve(lease.name()));
        }
    }

    boolean exist() {
        return Files.isDirectory(root);
    }

    /** The projects that have a cache. */
    Set<String> projects() throws IOException {
        return list().stream().map(BuildCacheName::projectOf).collect(Collectors.toSet());
    }

    private List<Path> list() throws IOException {
        return exist() ? DurableFiles.list(root) : List.of();
    }

    /** Discards the caches that {@link CacheStamp#toEvict} chooses, and returns its choice, which may have builds too. */
    synchronized Set<Path> evict(List<DiskHolder<Path>> builds, long lackingBytes) throws IOException {
        List<Path> all = list();
        Map<Path, CacheStamp> stamps = new HashMap<>();
        all.forEach(cache -> stampOf(cache).ifPresent(stamp -> stamps.put(cache, stamp)));
        Set<Path> evicted =
                CacheStamp.toEvict(stamps, BuildCacheName::projectOf, builds, limits, lackingBytes, clock.epochMillis());
        for (Path cache : all) {
            if (!stamps.containsKey(cache) || evicted.contains(cache)) {
                directories.discard(cache);
            }
        }
        return evicted;
    }

    /** It is empty for a cache that is missing or cannot be trusted. */
    private Optional<CacheStamp> stampOf(Path cache) {
        try {
            return CacheStamp.parse(Files.readString(cache.resolve(STAMP), StandardCharsets.ISO_8859_1))
                    .filter(stamp -> stamp.boot().equals(boot));
        } catch (IOException e) {
            LOG.debug("There is no usable cache in {}: {}", cache, e.toString());
            return Optional.empty();
        }
    }
}
