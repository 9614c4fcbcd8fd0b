package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProjectSharesTest {

    @Test
    void anOnlyProjectGetsAllInstancesAndGivesHalfBackToASecond() {
        FairPool pool = new FairPool(4);
        List<FairPool.Claim> red = Stream.generate(() -> pool.claim("red")).limit(6).toList();
        List<FairPool.Claim> blue = Stream.generate(() -> pool.claim("blue")).limit(3).toList();

        assertEquals(List.of(true, true, true, true, false, false), request(red));
        assertEquals(List.of(true, true, false), request(blue));
        assertEquals(List.of(true, true, false, false, false, false), request(red));
        blue.forEach(FairPool.Claim::close);
        assertEquals(List.of(true, true, true, true, false, false), request(red));
    }

    @Test
    void theProjectWithTheMostWatchesLosesItsLargestClaim() {
        FairPool pool = new FairPool(100);
        FairPool.Claim large = pool.claim("red");
        FairPool.Claim small = pool.claim("red");
        assertTrue(large.request(45) && small.request(30));

        assertTrue(pool.claim("blue").request(50));

        assertFalse(large.request(45));
        assertTrue(small.request(30));
    }

    @Test
    void aRefusedClaimIsGrantedWhenTheLimitIsRaised() {
        FairPool pool = new FairPool(100);
        FairPool.Claim claim = pool.claim("red");
        assertFalse(claim.request(150));

        pool.resize(200);

        assertTrue(claim.request(150));
    }

    @Test
    void aProjectWithoutAPermitDoesNotWaitForAnotherThatHoldsAll() throws InterruptedException {
        ProjectPermits permits = new ProjectPermits(2, 3);
        assertTrue(permits.acquire("red", 2, Duration.ZERO).isPresent());
        assertTrue(permits.acquire("red", 1, Duration.ZERO).isEmpty());

        assertTrue(permits.acquire("blue", 1, Duration.ZERO).isPresent());

        assertTrue(permits.acquire("blue", 1, Duration.ZERO).isEmpty());
        assertTrue(permits.acquire("green", 1, Duration.ZERO).isEmpty());
    }

    @Test
    void projectsTakeTurnsHoweverManyOfOneWait() throws InterruptedException {
        ProjectPermits permits = new ProjectPermits(1, 1);
        ProjectPermits.Permit first = permits.acquire("red", 1, Duration.ZERO).orElseThrow();
        BlockingQueue<String> served = new LinkedBlockingQueue<>();
        for (String project : List.of("red", "red", "red", "blue")) {
            Thread waiter = Thread.ofPlatform().start(() -> {
                try {
                    ProjectPermits.Permit permit = permits.acquire(project, 1, Duration.ofHours(1)).orElseThrow();
                    served.add(project);
                    permit.close();
                } catch (InterruptedException e) {
                    served.add(e.toString());
                }
            });
            while (waiter.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
        }

        first.close();

        assertEquals(List.of("red", "blue", "red", "red"), List.of(served.take(), served.take(), served.take(), served.take()));
    }

    private static List<Boolean> request(List<FairPool.Claim> claims) {
        return claims.stream().map(claim -> claim.request(1)).toList();
    }
}
