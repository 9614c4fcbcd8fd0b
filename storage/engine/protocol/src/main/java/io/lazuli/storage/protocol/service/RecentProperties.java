package io.lazuli.storage.protocol.service;

import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.storage.partition.properties.ServiceProperties;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The service properties of accounts as they were a few seconds ago. Every read needs the CORS rules, and must neither cost
 * a second read nor fail with it. Shared by the event loops of one front end.
 */
public final class RecentProperties {

    static final long MAX_AGE_MILLIS = 5_000;

    /** After this time the properties that were known last are used, while the read goes on. */
    private static final long MAX_WAIT_MILLIS = 250;
    private static final int MAX_ACCOUNTS = 10_000;

    private final Function<String, CompletionStage<ServiceProperties>> read;
    private final AccountKeys accounts;
    private final Clock clock;
    private final Map<String, Reading> readings = new ConcurrentHashMap<>();

    private final class Reading {
        final long beganNanos = clock.nanos();
        final CompletableFuture<Void> awaited = new CompletableFuture<>();
        volatile ServiceProperties properties;

        Reading(ServiceProperties known) {
            properties = known;
        }
    }

    public RecentProperties(Function<String, CompletionStage<ServiceProperties>> read, AccountKeys accounts, Clock clock) {
        this.read = read;
        this.accounts = accounts;
        this.clock = clock;
    }

    /** Never fails. An account that does not exist has the initial properties. */
    public CompletionStage<ServiceProperties> of(String account) {
        Reading known = readings.get(account);
        boolean fresh = known != null && clock.nanos() - known.beganNanos < TimeUnit.MILLISECONDS.toNanos(MAX_AGE_MILLIS);
        Reading reading = fresh ? known : refresh(account, known == null ? ServiceProperties.initial() : known.properties);
        return reading.awaited.thenApply(done -> reading.properties);
    }

    /** As {@link #of}, after a change whose result the caller does not have. */
    public CompletionStage<ServiceProperties> reread(String account) {
        Reading known = readings.get(account);
        changed(account, known == null ? ServiceProperties.initial() : known.properties);
        return of(account);
    }

    /** This front end has changed them. They are read again, because answers to concurrent changes come in any order. */
    void changed(String account, ServiceProperties properties) {
        refresh(account, properties);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // after a failure the known properties stay
    private Reading refresh(String account, ServiceProperties known) {
        Reading reading = new Reading(known);
        reading.awaited.completeOnTimeout(null, MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        CompletableFuture.completedStage(account)
                .thenCompose(name -> begin(name, reading))
                .thenAccept(properties -> reading.properties = properties)
                .whenComplete((done, failure) -> reading.awaited.complete(null));
        return reading;
    }

    private CompletionStage<ServiceProperties> begin(String account, Reading reading) {
        if (accounts.keysOf(account).isEmpty()) {
            readings.remove(account);
            return CompletableFuture.completedStage(ServiceProperties.initial());
        }
        if (readings.size() > MAX_ACCOUNTS) {
            readings.clear();
        }
        readings.put(account, reading);
        return read.apply(account);
    }
}
