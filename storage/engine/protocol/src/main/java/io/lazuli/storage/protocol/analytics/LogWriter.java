package io.lazuli.storage.protocol.analytics;

import io.lazuli.security.AccountKeys;
import io.lazuli.security.StorageService;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Buffers the entries of one node and writes them as blobs. Beyond its limit it drops entries. Any thread; never blocks. */
@SuppressWarnings("FutureReturnValueIgnored") // the tasks log their failures
final class LogWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    private static final int FLUSH_BYTES = 4 << 20;
    private static final int MAX_BUFFERED_BYTES = 16 << 20;
    /** For each account and flush. The account pays for its logs, and they count towards its quota. */
    private static final int MAX_UNVERIFIED_ENTRIES = 20;

    private final LogContainers containers;
    private final AccountKeys accounts;
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofVirtual().name("analytics-logs").factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final Set<String> creating = ConcurrentHashMap.newKeySet();
    /** Only on {@link #thread}. */
    private final List<LogBatch> unwritten = new ArrayList<>();
    private final Map<LogBatch.Target, LogBatch> open = new LinkedHashMap<>();
    private final Map<String, Long> unverifiedByAccount = new HashMap<>();
    private int openBytes;
    private int bufferedBytes;
    private long droppedEntries;

    LogWriter(LogContainers containers, AccountKeys accounts, long flushIntervalMillis) {
        this.containers = containers;
        this.accounts = accounts;
        thread.scheduleWithFixedDelay(this::writeAll, flushIntervalMillis, flushIntervalMillis, TimeUnit.MILLISECONDS);
    }

    void add(String account, StorageService service, String version, LogEntry entry) {
        Instant hour = entry.ended().truncatedTo(ChronoUnit.HOURS);
        add(new LogBatch.Target(account, accounts.keysOf(account), service, hour, version), entry,
                entry.line(version).getBytes(StandardCharsets.UTF_8));
    }

    private synchronized void add(LogBatch.Target target, LogEntry entry, byte[] line) {
        if (entry.unverified() && unverifiedByAccount.merge(target.account(), 1L, Long::sum) > MAX_UNVERIFIED_ENTRIES) {
            return;
        }
        if (bufferedBytes + line.length > MAX_BUFFERED_BYTES) {
            droppedEntries++;
            return;
        }
        open.computeIfAbsent(target, LogBatch::new).add(entry, line);
        if (openBytes < FLUSH_BYTES && openBytes + line.length >= FLUSH_BYTES) {
            thread.execute(this::writeAll);
        }
        openBytes += line.length;
        bufferedBytes += line.length;
    }

    void createContainer(String account) {
        if (creating.add(account)) {
            thread.execute(() -> {
                creating.remove(account);
                try {
                    if (!accounts.keysOf(account).isEmpty()) {
                        containers.create(account);
                    }
                } catch (RuntimeException e) {
                    LOG.info("account {} gets $logs with its first log: {}", account, e.toString());
                }
            });
        }
    }

    CompletableFuture<Void> flush() {
        return CompletableFuture.runAsync(this::writeAll, thread);
    }

    private void writeAll() {
        unwritten.addAll(takeOpen());
        for (Iterator<LogBatch> batches = unwritten.iterator(); batches.hasNext() && !thread.isShutdown(); ) {
            LogBatch batch = batches.next();
            if (writeOrGiveUp(batch)) {
                batches.remove();
                release(batch.sizeBytes());
            }
        }
    }

    private boolean writeOrGiveUp(LogBatch batch) {
        String account = batch.target().account();
        try {
            if (!Collections.disjoint(accounts.keysOf(account), batch.target().keys())) {
                containers.write(batch);
            }
            return true;
        } catch (RuntimeException e) {
            boolean again = batch.failed();
            LOG.warn("{} bytes for $logs of account {} {}: {}", batch.sizeBytes(), account, again ? "must wait" : "are dropped",
                    e.toString());
            return !again;
        }
    }

    private synchronized List<LogBatch> takeOpen() {
        if (droppedEntries > 0) {
            LOG.warn("{} entries for $logs were dropped, because they came faster than they could be written", droppedEntries);
        }
        List<LogBatch> batches = List.copyOf(open.values());
        open.clear();
        unverifiedByAccount.clear();
        openBytes = 0;
        droppedEntries = 0;
        return batches;
    }

    private synchronized void release(int bytes) {
        bufferedBytes -= bytes;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
