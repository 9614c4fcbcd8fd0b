package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.packing.input.ListingPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ListingPoolTest {

    private static final long MEDIUM = ListingPool.MEDIUM_BYTES;
    private static final long LARGE = ListingPool.MEDIUM_BYTES + 1;

    private final List<Reader> readers = new ArrayList<>();
    private ListingPool pool = new ListingPool(Duration.ofHours(1));

    private record Reader(Thread thread, CompletableFuture<Void> admitted, CompletableFuture<Void> end) {}

    /** Returns once its thread is admitted or waits. */
    private Reader read(String tenant, long bytes) {
        CompletableFuture<Void> admitted = new CompletableFuture<>();
        CompletableFuture<Void> end = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().start(() -> {
            ListingPool.Account account = pool.open(tenant);
            try (account) {
                ListingPool.charge(bytes);
                admitted.complete(null);
                end.join();
            } catch (RuntimeException e) {
                admitted.completeExceptionally(e);
            }
        });
        while (!admitted.isDone() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.yield();
        }
        readers.add(new Reader(thread, admitted, end));
        return readers.getLast();
    }

    @AfterEach
    void endAll() throws InterruptedException {
        readers.forEach(reader -> reader.end().complete(null));
        for (Reader reader : readers) {
            reader.thread().join();
        }
    }

    @Test
    void theManySlowListsOfOneTenantHoldUpOnlyItsOwn() {
        Reader first = read("a", LARGE);
        List<Reader> further = List.of(read("a", MEDIUM), read("a", LARGE), read("a", MEDIUM));
        read("b", MEDIUM).admitted().join();
        read("c", MEDIUM).admitted().join();
        read("d", ListingPool.SMALL_BYTES).admitted().join();
        further.forEach(reader -> assertFalse(reader.admitted().isDone()));
        first.end().complete(null);
        further.getFirst().admitted().join();
    }

    @Test
    void aLargeListWaitsForOneOfAnotherTenantAndNotForAll() {
        Reader first = read("a", LARGE);
        Reader second = read("a", LARGE);
        Reader other = read("b", LARGE);
        assertFalse(other.admitted().isDone());
        first.end().complete(null);
        other.admitted().join();
        assertFalse(second.admitted().isDone());
    }

    @Test
    void aWaitEndsWithAnInterrupt() {
        read("a", MEDIUM);
        Reader waiting = read("a", MEDIUM);
        waiting.thread().interrupt();
        assertInstanceOf(InterruptedException.class,
                assertThrows(CompletionException.class, waiting.admitted()::join).getCause());
    }

    @Test
    void aFullPoolAnswersBusyAndTreesAreCharged() {
        pool = new ListingPool(Duration.ZERO);
        List.of("a", "b", "c").forEach(tenant -> read(tenant, MEDIUM).admitted().join());
        Tree tree = new Tree();
        ListingPool.Account account = pool.open("d");
        try (account) {
            // What an inner account has charged ends with it.
            ListingPool.Account inner = pool.open("");
            try (inner) {
                ListingPool.charge(ListingPool.SMALL_BYTES);
            }
            assertThrows(ListingPool.BusyException.class, () -> {
                for (int i = 0; i < 100_000; i++) {
                    tree.add("f" + i, new Item.Special());
                }
            });
        }
        assertEquals(1, tree.list("").size() / 10_000);
    }
}
