package io.lazuli.meter.usage;

import io.lazuli.gateway.TrafficListener;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.protocol.http.FinishedRequest;
import io.lazuli.storage.protocol.http.RequestListener;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Adds up what no partition counts: traffic, reads, refused writes and the gateway's requests. Any thread. */
final class RequestCounts implements RequestListener, TrafficListener {

    private static final int NO_CONTENT = 204;
    private static final int FIRST_ERROR = 400;
    /** Not authenticated, not allowed, timed out. */
    private static final Set<Integer> FREE_ERRORS = Set.of(401, 403, 408);
    private static final long MIN_FREE_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** More than an empty list of messages has, and less than any other. */
    private static final int EMPTY_LIST_BYTES = 128;

    /** Only of owners that exist. */
    private final Map<UsageKey, Long> sums = new ConcurrentHashMap<>();
    private final FormatLevel level;

    RequestCounts(FormatLevel level) {
        this.level = level;
    }

    @Override
    public void finished(FinishedRequest request) {
        if (UsageCounter.isCounting(level) && isMetered(request)) {
            Owner owner = Owner.account(request.account());
            String service = request.service().label();
            kind(request).ifPresent(kind -> add(new UsageKey(owner, Meter.TRANSACTIONS, service, kind), 1));
            traffic(owner, service, request.bytesIn(), request.bytesOut());
        }
    }

    @Override
    public void passed(String deployment, int requests, long bytesIn, long bytesOut) {
        Owner owner = Owner.deployment(deployment);
        add(new UsageKey(owner, Meter.TRANSACTIONS, "gateway", ""), requests);
        traffic(owner, "gateway", bytesIn, bytesOut);
    }

    /** Takes out all sums. */
    Map<UsageKey, Long> drain() {
        Map<UsageKey, Long> drained = new HashMap<>();
        Set.copyOf(sums.keySet()).forEach(key -> drained.put(key, sums.remove(key)));
        return drained;
    }

    /** Strangers cost nothing unless they were let in. Nor does a wait in vain, for a message or for a change. */
    static boolean isMetered(FinishedRequest request) {
        int status = request.status();
        if (status >= FIRST_ERROR) {
            return status < FinishedRequest.NO_ANSWER && request.credentials().areOfAccount() && !FREE_ERRORS.contains(status);
        }
        boolean emptyPoll = request.times().pollNanos() >= MIN_FREE_POLL_NANOS && isEmpty(request);
        return !emptyPoll && !request.operation().equals("PREFLIGHT");
    }

    private static boolean isEmpty(FinishedRequest poll) {
        return poll.operation().equals("LIST_CHANGES") ? poll.head().isInVain() : poll.bytesOut() < EMPTY_LIST_BYTES;
    }

    /** Empty if a partition has counted it. */
    private static Optional<String> kind(FinishedRequest request) {
        String operation = request.operation();
        if (request.write() && !operation.equals("GET_MESSAGES") && !operation.equals("KEEP_VERSIONS")) {
            boolean existed = operation.equals("CREATE_QUEUE") && request.status() == NO_CONTENT;
            return request.status() >= FIRST_ERROR || existed ? Optional.of("other") : Optional.empty();
        }
        return Optional.of(switch (operation) {
            case "LIST_CONTAINERS", "LIST_BLOBS", "LIST_QUEUES", "QUERY_TABLES", "QUERY_ENTITIES", "FIND_BLOBS_BY_TAGS",
                    "FIND_IN_CONTAINER", "LIST_CHANGES", "PROPFIND_WEBDAV" -> "list";
            case "BATCH", "BATCH_IN_CONTAINER", "KEEP_VERSIONS" -> "other";
            default -> "read";
        });
    }

    private void traffic(Owner owner, String resource, long bytesIn, long bytesOut) {
        add(new UsageKey(owner, Meter.INGRESS, resource, ""), bytesIn);
        add(new UsageKey(owner, Meter.EGRESS, resource, ""), bytesOut);
    }

    void add(UsageKey key, long amount) {
        if (amount > 0) {
            sums.merge(key, amount, Long::sum);
        }
    }
}
