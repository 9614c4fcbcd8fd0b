package io.lazuli.storage.protocol.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.ManualClock;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.properties.ServiceProperties.BlobSettings;
import io.lazuli.storage.partition.properties.ServiceProperties.Retention;
import io.lazuli.storage.partition.properties.ServiceProperties.StaticWebsite;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecentPropertiesTest {

    private static final ServiceProperties CHANGED =
            ServiceProperties.initial().with(new BlobSettings(null, new Retention(true, 1), true, StaticWebsite.NONE, true, 0));

    private final ManualClock clock = new ManualClock(0);
    private final List<CompletableFuture<ServiceProperties>> reads = new ArrayList<>();
    private final RecentProperties recent = new RecentProperties(account -> {
        reads.add(new CompletableFuture<>());
        return reads.getLast();
    }, account -> account.equals("shop") ? List.of(new SigningKey(new byte[32])) : List.of(), clock);

    private ServiceProperties of(String account) {
        return recent.of(account).toCompletableFuture().join();
    }

    @Test
    void slowAndFailedReadsLeaveWhatIsKnown() {
        assertEquals(ServiceProperties.initial(), of("shop"));
        reads.getLast().complete(CHANGED);
        assertEquals(CHANGED, of("shop"));
        assertEquals(1, reads.size());
        clock.advanceMillis(RecentProperties.MAX_AGE_MILLIS);
        assertEquals(CHANGED, of("shop"));
        reads.get(1).completeExceptionally(new IllegalStateException());
        assertEquals(CHANGED, of("shop"));
    }

    @Test
    void aLateReadDoesNotUndoAChange() {
        of("shop");
        recent.changed("shop", CHANGED);
        reads.getFirst().complete(ServiceProperties.initial());
        assertEquals(CHANGED, of("shop"));
    }

    @Test
    void nothingIsReadForUnknownAccounts() {
        assertEquals(ServiceProperties.initial(), of("lazuli-system"));
        assertEquals(List.of(), reads);
    }
}
