package io.lazuli.image.pull;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.Caller;
import io.lazuli.api.image.PullApi;
import io.lazuli.image.store.ImageStore;
import io.lazuli.net.client.Trust;
import io.lazuli.packing.image.Digests;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestSeed;
import io.lazuli.testsupport.TestTar;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ImagePullTest extends PullFixture {

    @Test
    void eachPullResolvesTheTagAndFetchesOnlyWhatIsMissing() {
        PullApi.Progress first = pull();
        assertEquals(Map.of("amd64", IMAGE.digest()), first.manifests());
        assertEquals(LAYER.length + IMAGE.config().length, first.fetchedBytes());
        assertTrue(first.warnings().getFirst().contains("linux/arm64"));
        byte[] large = new byte[3 << 20];
        new Random(TestSeed.get()).nextBytes(large);
        TestImage next = new TestImage().layer(BASE).layer(new TestTar().file("large", 0644, large));
        registry.push(next).interceptor = request -> request.exchange().getResponseHeaders().add("Connection", "close");

        PullApi.Progress second = pull();

        assertEquals(List.of(next.digest(), 2, 1), List.of(second.digest(), second.layers(), second.missingLayers()));
        assertEquals(List.of(1L, 1L), next.layers().stream().map(registry::requestsFor).toList());
        assertEquals(0, pull().missingBytes());
    }

    @Test
    void aDigestThatTheCallerHasNeedsNoRegistryAndGivesOthersNothing() {
        TestImage arm = new TestImage().architecture("arm64").layer(BASE);
        byte[] index = TestImage.index(new TestImage().architecture("s390x").descriptor(), arm.descriptor(), IMAGE.descriptor());
        registry.push(arm).contents.put("latest", index);
        pull();
        registry.contents.clear();

        reference = registry.address() + "/shop@" + IMAGE.digest();
        assertEquals(Map.of("amd64", IMAGE.digest()), pull().manifests());
        reference = registry.address() + "/shop@" + Digests.of(index);
        assertEquals(Map.of("amd64", IMAGE.digest(), "arm64", arm.digest()), pull().manifests());
        sender = new ImageStore.Sender(Caller.ADMIN, "red");
        assertFails("does not have shop@");
    }

    @Test
    void theIndexTellsTheProcessorOfACrossBuiltImage() {
        TestImage arm = new TestImage().architecture("amd64").layer(BASE).command("arm");
        byte[] index = TestImage.index(arm.descriptor().replace("amd64", "arm64"), IMAGE.descriptor());
        registry.push(arm).contents.put("latest", index);
        Map<String, String> manifests = Map.of("amd64", IMAGE.digest(), "arm64", arm.digest());

        assertEquals(manifests, pull().manifests());
        registry.contents.clear();
        assertEquals(manifests, pull(Digests.of(index)).manifests());
    }

    @Test
    void schemaOneIsNotTakenForDamage() {
        registry.contents.put("latest", "{\"schemaVersion\":1}".getBytes(StandardCharsets.UTF_8));
        registry.interceptor = request -> Map.of("Content-Type", "application/vnd.docker.distribution.manifest.v1+json",
                "Docker-Content-Digest", IMAGE.digest()).forEach(request.exchange().getResponseHeaders()::add);
        assertFails("schema 1");
    }

    @Test
    void aResolutionStoresNothingAndServesTheDownload() {
        String digest = poll("", true, LONG.toMillis()).digest();
        assertEquals(Optional.empty(), cloud.read(sender, Digests.of(IMAGE.config())));
        pull(digest);
        assertEquals(3, registry.seen.size());
    }

    @Test
    void anotherNodeGoesOnWithTheDigestAlthoughTheTagHasMoved() {
        String digest = poll("", true, LONG.toMillis()).digest();
        registry.push(new TestImage());
        startNode(Trust.PUBLIC_ROOTS, LONG, LONG);
        assertEquals(IMAGE.digest(), pull(digest).digest());
    }

    @Test
    void overloadIsRetriedWithinLimits() {
        registry.interceptor = request -> request.answer(503, "Retry-After", "0");
        assertFails("answers 503");
        assertEquals(PullLimits.MAX_ATTEMPTS, registry.seen.size());
        registry.interceptor = request -> request.answer(429, "Retry-After", "21600");
        assertFails("limits the rate");
        assertEquals(PullLimits.MAX_ATTEMPTS + 1, registry.seen.size());
        registry.interceptor = request -> {
            if (registry.seen.size() % 2 == 0) {
                request.answer(429, "Retry-After", "soon");
            }
        };
        cloud.busyPuts.set(2);
        assertEquals(IMAGE.digest(), pull().digest());
    }

    @Test
    @Tag(Area.CONTAINERS)
    void aCutOrStalledLayerIsResumedWithOrWithoutRanges() {
        poll("", true, LONG.toMillis());
        startNode(Trust.PUBLIC_ROOTS, Duration.ofSeconds(1), LONG);
        registry.interceptor = request -> {
            if (request.isFor(LAYER) && request.header("Range").isEmpty()) {
                request.answerPart(200, LAYER, 0, 10);
                new CountDownLatch(1).await();
            } else if (request.header("Range").equals("bytes=10-")) {
                request.answerPart(206, LAYER, 10, 20);
            }
        };
        pull();
        assertArrayEquals(LAYER, cloud.read(sender, Digests.of(LAYER)).orElseThrow());
        assertEquals("bytes=20-", registry.seen.getLast().header("Range"));
    }

    @Test
    void aLayerThatNeverArrivesWholeEndsThePull() {
        registry.interceptor = request -> {
            if (request.isFor(LAYER)) {
                request.answerPart(200, LAYER, 0, 10);
            }
        };
        assertFails("keeps breaking off");
    }

    @Test
    void wrongBytesAreNeverStored() {
        registry.contents.put(Digests.of(LAYER), new byte[LAYER.length]);
        assertFails("do not match " + Digests.of(LAYER));
        registry.contents.put(Digests.of(LAYER), Arrays.copyOf(LAYER, LAYER.length + 1));
        assertFails("the manifest says " + LAYER.length);
        registry.contents.put(IMAGE.digest(), new TestImage().manifest());
        reference += "@" + IMAGE.digest();
        assertFails("do not match " + IMAGE.digest());
        assertEquals(Optional.empty(), cloud.read(sender, Digests.of(LAYER)));
    }

    @Test
    void tooLargeAnImageIsRefusedBeforeItsLayers() {
        cloud.maxImageBytes = LAYER.length;
        assertFails("lazuli.images.max-size");
        assertEquals(0, registry.requestsFor(LAYER));
    }

    @Test
    @Tag(Area.CONTAINERS)
    void aDownloadThatNobodyFollowsEnds() throws InterruptedException {
        startNode(Trust.PUBLIC_ROOTS, LONG.multipliedBy(2), Duration.ZERO);
        CountDownLatch requested = new CountDownLatch(1);
        registry.interceptor = request -> {
            if (request.isFor(LAYER)) {
                requested.countDown();
                new CountDownLatch(1).await();
            }
        };
        assertFalse(poll("", false, LONG.toMillis()).done());
        assertTrue(requested.await(1, TimeUnit.MINUTES));
        puller.removeAbandoned();
        assertTrue(cloud.failedPuts.tryAcquire(1, TimeUnit.MINUTES));
    }

    @Test
    void oneProjectCannotTakeAllPulls() {
        registry.interceptor = request -> new CountDownLatch(request.uri().contains("slow") ? 1 : 0).await();
        for (int i = 0; i < PullLimits.MAX_TASKS; i++) {
            reference = registry.address() + "/slow" + i / 2;
            assertFalse(poll("", false, 0).done());
        }
        reference = registry.address() + "/shop";
        assertFails("too many images");
        sender = new ImageStore.Sender(Caller.ADMIN, "red");
        assertEquals(IMAGE.digest(), pull().digest());
    }
}
