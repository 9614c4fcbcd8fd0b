package io.lazuli.identity.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.identity.directory.DirectoryRows;
import io.lazuli.identity.directory.Fact.Client;
import io.lazuli.identity.directory.Fact.Key;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.LeasedCache;
import io.lazuli.kernel.ManualClock;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.testsupport.Area;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The copies of two nodes, and the keys in them. */
@Tag(Area.ACCESS)
class DirectoryLeaseTest {

    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final ManualClock clock = new ManualClock(1_800_000_000_000L);
    private final AtomicBoolean down = new AtomicBoolean();
    private final MemoryRowStore store = new MemoryRowStore() {
        @Override
        public CompletionStage<RowPage> scan(PartitionId partition, RowRange range, ReadPoint at) {
            return down.get() ? CompletableFuture.failedFuture(new TimeoutException()) : super.scan(partition, range, at);
        }
    };
    private final Keys here = node();
    private final Keys there = node();

    private Keys node() {
        return new Keys(new DirectoryLease(new DirectoryRows(store, Keyring.NONE), clock), new Randoms(new SecureRandom()),
                clock);
    }

    private Login loginThere() {
        here.lease().apply(draft -> draft.put(new Client("id", "ci", true, List.of(), List.of(), 0, List.of())));
        Login login =
                LeasedLogin.of(
                        there.lease(), here.signer().fact().id(), Session.ofProgram(SessionValidity.first("id", 0), 0), "", 0, 0);
        assertEquals("client/ci", Blocking.await(login.current()).text());
        return login;
    }

    @Test
    void anotherNodeRefusesADisabledPrincipalAfterTheLease() {
        Login login = loginThere();
        assertSame(login.current().join(), login.current().join());
        here.lease().apply(draft -> draft.put(SessionValidity.first("id", 0).renewed(true, 1, 0)));
        // A late answer leaves the former copy in use.
        clock.advanceMillis(LeasedCache.LEASE_MILLIS);
        Blocking.await(there.lease().newest());
        assertEquals(IdentityException.Reason.REFUSED, reason(login));
    }

    @Test
    void aNodeWithoutTheStoreAdmitsForAWhileAndThenNobody() {
        Login login = loginThere();
        down.set(true);
        clock.advanceMillis(LeasedCache.MAX_AGE_MILLIS - 1);
        assertEquals("ci", Blocking.await(login.current()).name());
        clock.advanceMillis(1);
        assertEquals(IdentityException.Reason.UNAVAILABLE, reason(login));
        down.set(false);
        clock.advanceMillis(LeasedCache.LEASE_MILLIS);
        assertEquals("ci", Blocking.await(login.current()).name());
    }

    @Test
    void aKeyIsPublishedADayBeforeItSignsAndKeptWhileItsWorkCounts() {
        long lifetimeMillis = 90 * DAY_MILLIS;
        OpenKey first = here.signer();
        clock.advanceMillis(89 * DAY_MILLIS);
        here.maintain(lifetimeMillis);
        there.maintain(lifetimeMillis);
        assertEquals(2, there.lease().now().keys().size());
        assertEquals(first.fact(), there.signer().fact());

        clock.advanceMillis(Keys.MAX_USE_MILLIS + DAY_MILLIS);
        here.maintain(lifetimeMillis);
        assertNotEquals(first.fact(), here.signer().fact());
        assertEquals(2, here.lease().now().keys().size());
        clock.advanceMillis(1);
        here.maintain(lifetimeMillis);
        assertEquals(1, here.lease().now().keys().size());
        assertTrue(Arrays.equals(first.derive("a delegation"), here.signer().derive("a delegation")));
    }

    @Test
    void aClockThatJumpsAheadDropsNoKey() {
        here.signer();
        here.roll(false);
        clock.jumpAndHold(clock.epochMillis() + 1_000 * DAY_MILLIS);
        here.maintain(90 * DAY_MILLIS);
        assertEquals(2, here.lease().now().keys().size());
    }

    @Test
    void aKeyWhoseMasterKeyWasGivenUpIsReplaced() {
        Key lost = here.signer().fact();
        Keyring forgetful = new Keyring() {
            @Override
            public CompletionStage<String> seal(String context, String value) {
                return CompletableFuture.completedStage(value);
            }

            @Override
            public CompletionStage<String> open(String context, String stored) {
                return context.contains(lost.id())
                        ? CompletableFuture.failedStage(new KeyringException(KeyringException.Reason.LOST, "given up"))
                        : CompletableFuture.completedStage(stored);
            }
        };
        Keys restarted = new Keys(new DirectoryLease(new DirectoryRows(store, forgetful), clock), here.randoms(), clock);
        Key made = restarted.signer().fact();
        assertNotEquals(lost, made);
        assertEquals(List.of(made), here.lease().now().directory().all(Key.class).toList());
    }

    private static IdentityException.Reason reason(Login login) {
        return assertThrows(IdentityException.class, () -> Blocking.await(login.current())).reason();
    }
}
