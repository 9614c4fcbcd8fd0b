package io.lazuli.entity;

import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** One run of an entity or actor role on this node, with the shards and copies that it has. Safe for any thread. */
final class HostedInstance {

    /** A shard that runs in the instance. Its methods return at once. */
    interface Tenant {
        void drain();

        void abort(String why);
    }

    private final InstanceSpec spec;
    private final Endpoint code;
    private final Function<String, CompletionStage<?>> eventTypes;
    private final AtomicLong copyNumbers = new AtomicLong(CopyRequest.ACTOR);
    private final Map<Long, Endpoint> rowsByCopy = new ConcurrentHashMap<>();
    private final Set<Long> passivating = ConcurrentHashMap.newKeySet();
    private final Set<Tenant> tenants = new HashSet<>();
    private final CompletableFuture<Reply> drained = new CompletableFuture<>();
    private boolean leaving;

    /** @param code a failure of which has to {@link #abort} this instance */
    HostedInstance(InstanceSpec spec, Endpoint code, Function<String, CompletionStage<?>> eventTypes) {
        this.spec = spec;
        this.code = code;
        this.eventTypes = eventTypes;
    }

    InstanceSpec spec() {
        return spec;
    }

    Endpoint code() {
        return code;
    }

    CompletionStage<?> admitEvent(String className) {
        return eventTypes.apply(className);
    }

    /** @return the number of a new copy, whose requests go to these rows */
    long register(Endpoint rows) {
        long copy = copyNumbers.incrementAndGet();
        rowsByCopy.put(copy, rows);
        return copy;
    }

    void passivate(long copy) {
        passivating.add(copy);
        code.ask(new CopyRequest.Passivate(copy, false));
    }

    void forget(long copy) {
        rowsByCopy.remove(copy);
        passivating.remove(copy);
    }

    int copies() {
        return rowsByCopy.size();
    }

    int awakeKeys() {
        return copies() - passivating.size();
    }

    CompletionStage<Reply> store(long copy, Request request) {
        Endpoint rows = rowsByCopy.get(copy);
        return rows == null ? RequestException.failed("this copy of the entity has ended") : rows.ask(request);
    }

    /** False if the instance takes no more shards. */
    synchronized boolean attach(Tenant shard) {
        return !leaving && tenants.add(shard);
    }

    synchronized void detach(Tenant shard) {
        tenants.remove(shard);
        if (leaving && tenants.isEmpty()) {
            drained.complete(Reply.DONE);
        }
    }

    synchronized int shards() {
        return tenants.size();
    }

    synchronized boolean isLeaving() {
        return leaving;
    }

    /** Completes when no shard is left. */
    synchronized CompletionStage<Reply> drain() {
        leaving = true;
        tenants.forEach(Tenant::drain);
        return tenants.isEmpty() ? CompletableFuture.completedFuture(Reply.DONE) : drained;
    }

    synchronized void abort(String why) {
        leaving = true;
        tenants.forEach(shard -> shard.abort(why));
    }
}
