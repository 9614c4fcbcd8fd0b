package io.lazuli.builder.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.place.NameFiles;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildCachesTest {

    private static final BuildJob JOB = job("team", 1, 3, false);

    @TempDir
    Path directory;
    private BuildNode node;

    @BeforeEach
    void start() throws IOException {
        node = new BuildNode(directory, "builds.cache { max-size = 1MiB, max-total = 2MiB }");
    }

    @Test
    void aCacheServesOneDeploymentWithOneKindOfTools() throws Exception {
        assertFalse(findsCache(JOB, "node"));
        assertFalse(findsCache(job("other", 1, 3, false), "node"));
        assertFalse(findsCache(job("team", 2, 3, false), "node"));
        assertFalse(findsCache(job("team", 1, 4, false), "node"));
        assertTrue(findsCache(JOB, "node"));
        assertFalse(findsCache(job("team", 1, 3, true), "node"));
        assertFalse(findsCache(JOB, "buildah"));
    }

    @Test
    void aCacheOutlastsItsNodeButNotABootOfTheMachine() throws Exception {
        UUID boot = UUID.randomUUID();
        BuildCaches.Lease lease = caches(boot).take(JOB, "node", directory.resolve("lease"), node.log::add);
        caches(boot).giveBack(lease, 1, 0, node.log::add);

        caches(boot).evict(List.of(), 0);
        assertEquals(1, node.files("caches").size());
        caches(UUID.randomUUID()).evict(List.of(), 0);
        assertEquals(List.of(), node.files("caches"));
    }

    @Test
    void aCacheGoesWhenItIsOldOrDamagedOrTheDiskRunsLow() throws Exception {
        findsCache(JOB, "node");
        node.clock.advanceMillis(Duration.ofDays(15).toMillis());
        node.executor.sweep();
        assertFalse(findsCache(JOB, "node"));

        Files.write(node.files("caches").getFirst().resolve("stamp"), new byte[] {0, -1});
        assertFalse(findsCache(JOB, "node"));

        node.freeBytes = 2 * BuildNode.RESERVE_BYTES;
        node.executor.sweep();
        assertEquals(List.of(), node.files("caches"));
    }

    @Test
    void aCacheGoesWhenItIsTooLargeOrBuildsKeepFailing() throws Exception {
        node.script(BuildNode.job(false), "head -c 1500000 /dev/urandom >\"$LAZULI_CACHE_DIR/a\"");
        assertTrue(node.log.getLast().contains("lazuli.builds.cache.max-size"), node.log.toString());

        for (int kept : new int[] {1, 1, 0}) {
            BuildExecutorTest.assertFails("code 2", node.script(BuildNode.job(false), "exit 2"));
            assertEquals(kept, node.files("caches").size());
        }
    }

    @Test
    void aStopCountsNeitherAsAFailureNorAsASuccess() throws Exception {
        node.script(JOB, "exit 2");
        node.script(JOB, "exit 2");
        CompletableFuture<Void> stop = new CompletableFuture<>();
        node.script(JOB, "sleep 600", line -> stop.complete(null), stop);
        assertEquals(1, node.files("caches").size());

        node.script(JOB, "exit 2");
        assertEquals(List.of(), node.files("caches"));
    }

    @Test
    void aCacheOutlastsTheFirstStartOfItsDeploymentAndGoesWithItsPurge() throws Exception {
        NameFiles files = new NameFiles(node.data);
        findsCache(JOB, "node");
        assertEquals(Set.of("shop"), files.names());
        files.purge("shop", 3);
        files.claim("shop", 3);
        assertTrue(findsCache(JOB, "node"));

        files.purge("shop", 4);
        assertEquals(List.of(), node.files("caches"));
    }

    @Test
    void theMostRecentCachesThatFitAreKept() {
        Random random = new Random(TestSeed.get());
        BuildLimits limits = node.executor.limits();
        for (int round = 0; round < 200; round++) {
            Map<Integer, CacheStamp> stamps = new HashMap<>();
            Set<Integer> expected = new HashSet<>();
            long sumBytes = 0;
            for (int age = 0; age < 8; age++) {
                UUID id = new UUID(random.nextLong(), random.nextLong());
                CacheStamp stamp = new CacheStamp(id, id, random.nextInt(1 << 20), 100 - age, random.nextInt(3));
                assertEquals(Optional.of(stamp), CacheStamp.parse(stamp.text()));
                assertEquals(Optional.empty(), CacheStamp.parse(stamp.text().substring(0, random.nextInt(80))));
                stamps.put(age, stamp);
                sumBytes += stamp.bytes();
                if (sumBytes > limits.allCachesBytes()) {
                    expected.add(age);
                }
            }
            assertEquals(expected, CacheStamp.toEvict(stamps, any -> "only", List.of(), limits, 0, 100));
        }
    }

    @Test
    void aProjectWithinItsShareLosesNothing() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 500; round++) {
            List<DiskHolder<Integer>> holders = IntStream.range(0, 12).mapToObj(key ->
                    new DiskHolder<>(key, "p" + random.nextInt(4), random.nextInt(100), random.nextInt(100))).toList();
            Map<String, Long> held = holders.stream()
                    .collect(Collectors.groupingBy(DiskHolder::project, Collectors.summingLong(DiskHolder::bytes)));
            long allowedBytes = random.nextInt(600);

            Set<Integer> freed = DiskHolder.toFree(holders, holders.stream().mapToLong(DiskHolder::bytes).sum() - allowedBytes);

            assertTrue(holders.stream().filter(one -> !freed.contains(one.key())).mapToLong(DiskHolder::bytes).sum()
                    <= allowedBytes);
            freed.forEach(key -> assertTrue(held.get(holders.get(key).project()) * held.size() > allowedBytes, held::toString));
        }
    }

    @Test
    void theNewerCachesOfOneProjectDoNotEvictThatOfAnother() throws Exception {
        findsCache(JOB, "node");
        for (int tenure = 0; tenure < 4; tenure++) {
            node.clock.advanceMillis(1);
            node.script(job("greedy", 1, tenure, false), "head -c 900000 /dev/urandom >\"$LAZULI_CACHE_DIR/a\"");
        }

        assertEquals(3, node.files("caches").size());
        assertTrue(findsCache(JOB, "node"));
    }

    private BuildCaches caches(UUID boot) {
        return new BuildCaches(node.data, new BuildDirectories(node.data), node.executor.limits(), node.clock, boot);
    }

    private boolean findsCache(BuildJob job, String kind) throws Exception {
        return ((BuildOutcome.Succeeded<Boolean>) node.run(job, Map.of("a", ""), workspace -> {
            boolean found = Files.exists(workspace.cache(kind).resolve("kept"));
            Files.writeString(workspace.cache(kind).resolve("kept"), "1");
            return found;
        })).result();
    }

    private static BuildJob job(String project, long createdAtMillis, long tenure, boolean fresh) {
        return new BuildJob(new Tenancy(project, "", false), createdAtMillis, "shop", tenure, 1, Map.of(), Map.of(),
                MirrorAccess.NONE, fresh);
    }
}
