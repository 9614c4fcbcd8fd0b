package io.lazuli.storage.protocol.analytics;

import com.typesafe.config.Config;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.StorageService;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.protocol.http.FinishedRequest;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.protocol.service.RecentProperties;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Storage Analytics logging: writes the requests of accounts that have switched it on to {@code $logs}. Best effort. */
public final class AnalyticsLogs implements RequestListener, AutoCloseable {
    /** The last nodes of a cloud that stops have no majority. */
    private static final long LAST_FLUSH_MILLIS = 3_000;

    private final Map<StorageService, RecentProperties> properties = new EnumMap<>(StorageService.class);
    private final LogWriter writer;
    private final Clock clock;

    public AnalyticsLogs(Config config, LogContainers containers, AccountKeys accounts, Clock clock) {
        containers.properties().forEach((service, read) -> properties.put(service, new RecentProperties(read, accounts, clock)));
        long flushIntervalMillis = new SettingsReader(config).millisIn("lazuli.analytics.flush-interval", 100, 3_600_000);
        this.writer = new LogWriter(containers, accounts, flushIntervalMillis);
        this.clock = clock;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // fails only while this node does not know the accounts
    public void finished(FinishedRequest request) {
        if (!LoggedOperations.isLogged(request)) {
            return;
        }
        String account = request.account();
        StorageService service = request.service();
        RecentProperties recent = properties.get(service);
        if (request.status() == 202 && request.operation().equals("SET_SERVICE_PROPERTIES")) {
            recent.reread(account).thenApply(ServiceProperties::logging).thenAccept(logging -> {
                if (logging.read() || logging.write() || logging.delete()) {
                    writer.createContainer(account);
                }
            });
        }
        CompletableFuture<ServiceProperties> known = recent.of(account).toCompletableFuture();
        if (known.isDone() && !LoggedOperations.type(request).isOn(known.join().logging())) {
            return;
        }
        // The request is valid only during this call, so the entry cannot wait for properties that are being read.
        LogEntry entry = LogEntry.of(request, Instant.ofEpochMilli(clock.epochMillis()));
        known.thenApply(ServiceProperties::logging).thenAccept(logging -> {
            if (entry.type().isOn(logging)) {
                writer.add(account, service, logging.version(), entry);
            }
        });
    }

    /** Tries once to write what is buffered. */
    public CompletableFuture<Void> flush() {
        return writer.flush();
    }

    /** A last flush, with a time limit. */
    public CompletionStage<Void> stop() {
        return flush().completeOnTimeout(null, LAST_FLUSH_MILLIS, TimeUnit.MILLISECONDS).thenRun(this::close);
    }

    @Override
    public void close() {
        writer.close();
    }
}
