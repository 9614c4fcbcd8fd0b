package io.lazuli.entity;

import io.lazuli.entity.EntityOperations.LiveKey;
import io.lazuli.kernel.Clock;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.spec.role.EntityOptions;
import io.lazuli.support.entity.Call;
import io.lazuli.support.entity.KeyProxy;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** The live keys of one shard, under one epoch and in one instance. A failure of either closes the shard as a whole. */
final class EntityShard implements Shard {

    private static final int MAX_ERRORS = 32;
    private static final int MAX_LISTED = 100;
    /** Keys beyond {@code max-live} that may be busy at once. */
    private static final int MAX_EXTRA_KEYS = 2_000;
    /** More than one for each new key, so that an instance gets back below its limit. */
    private static final int EVICTED_PER_START = 2;

    private final HostedInstance instance;
    private final ShardRows rows;
    private final Executor actor;
    private final Clock clock;
    private final EntityOptions options;
    private final Confirmations confirmations;
    private final Reminders reminders;
    /** The least recently called first. */
    private final SequencedMap<String, KeyProxy> proxies = new LinkedHashMap<>();
    private final SequencedMap<String, String> lastErrors = new LinkedHashMap<>();
    private boolean draining;

    /** @param actor runs tasks on the shard's thread, and none after {@link #close} */
    EntityShard(HostedInstance instance, ShardRows rows, Executor actor, Clock clock) {
        this.instance = instance;
        this.rows = rows;
        this.actor = actor;
        this.clock = clock;
        this.options = instance.spec().options().entity();
        this.confirmations = new Confirmations(rows.claim(), actor);
        this.reminders = new Reminders(rows.reminders(), this::call, this::noteError, actor, clock);
    }

    @Override
    public long epoch() {
        return rows.claim().epoch();
    }

    @Override
    public void call(Call call) {
        KeyProxy proxy = proxies.get(call.key());
        if (proxy == null && instance.awakeKeys() >= options.maxLive()) {
            proxies.values().stream().filter(KeyProxy::canSleep).limit(EVICTED_PER_START).forEach(this::passivate);
        }
        if (proxy == null && instance.copies() >= options.maxLive() + MAX_EXTRA_KEYS) {
            call.fail(Reason.BUSY, "the instance has more busy keys than its 'max-live' allows");
            return;
        }
        proxy = proxy == null ? new KeyProxy(call.key()) : proxy;
        proxies.putLast(call.key(), proxy);
        proxy.add(call, clock.nanos());
        advance(proxy);
    }

    @Override
    public void tick() {
        long nowNanos = clock.nanos();
        proxies.values().stream().filter(KeyProxy::canSleep)
                .takeWhile(proxy -> proxy.idleMillis(nowNanos) >= options.idleTimeoutMillis()).forEach(this::passivate);
        proxies.values().stream().filter(proxy -> proxy.hasOverdue(nowNanos))
                .forEach(proxy -> instance.code().ask(new CopyRequest.Expire(proxy.copy())));
        reminders.fireDue();
    }

    @Override
    public void drain() {
        draining = true;
        reminders.stop();
        List.copyOf(proxies.values()).forEach(this::advance);
    }

    @Override
    public boolean isDrained() {
        return proxies.isEmpty() && confirmations.isEmpty() && reminders.isIdle();
    }

    @Override
    public void close(String why) {
        confirmations.close(why);
        for (KeyProxy proxy : proxies.values()) {
            proxy.close(why);
            if (proxy.hasCopy()) {
                instance.forget(proxy.copy());
                instance.code().ask(new CopyRequest.Passivate(proxy.copy(), true));
            }
        }
    }

    @Override
    public EntityOperations.Listing describe(String key, String node) {
        long nowNanos = clock.nanos();
        Stream<String> keys = key.isEmpty() ? Stream.concat(lastErrors.keySet().stream(), proxies.keySet().stream()).distinct()
                : Stream.of(key).filter(one -> proxies.containsKey(one) || lastErrors.containsKey(one));
        return new EntityOperations.Listing(proxies.size(), 0, keys.map(one -> {
            Optional<KeyProxy> proxy = Optional.ofNullable(proxies.get(one));
            return new LiveKey(one, proxy.isPresent(), node, instance.spec().key().index(), proxy.map(KeyProxy::size).orElse(0),
                    proxy.map(live -> live.idleMillis(nowNanos)).orElse(0L), lastErrors.getOrDefault(one, ""));
        }).sorted(LiveKey.MOST_NOTABLE_FIRST).limit(MAX_LISTED).toList());
    }

    private void advance(KeyProxy proxy) {
        if (proxy.isVacant() && proxy.size() == 0) {
            proxies.remove(proxy.key());
        } else if (proxy.isVacant()) {
            activate(proxy);
        } else if (draining && proxy.canSleep()) {
            passivate(proxy);
        }
        proxy.deliver().forEach(call -> deliver(proxy, call));
    }

    private void activate(KeyProxy proxy) {
        long copy = instance.register(rows.forCopy(proxy.key(), instance::admitEvent));
        proxy.activated(copy);
        instance.code().ask(new CopyRequest.Activate(copy, proxy.key()), Reply.Ended.class).thenAcceptAsync(ended -> {
            instance.forget(copy);
            if (!ended.error().isEmpty()) {
                noteError(proxy.key(), ended.error());
            }
            proxy.ended(ended);
            advance(proxy);
        }, actor);
    }

    private void deliver(KeyProxy proxy, Call call) {
        Request delivery = new CopyRequest.Deliver(proxy.copy(), call.command(), call.leftMillis(clock.nanos()));
        Confirmations.Arrival arrival = confirmations.arrive();
        instance.code().ask(delivery).thenAcceptAsync(reply -> {
            if (reply instanceof Reply.Result result) {
                if (result.failure().equals(Optional.of(Reason.FAILED))) {
                    noteError(proxy.key(), result.text());
                }
                proxy.answered(call, clock.nanos());
                confirmations.answer(arrival, call, result);
            } else {
                proxy.skipped(call);
            }
            advance(proxy);
        }, actor);
    }

    private void passivate(KeyProxy proxy) {
        proxy.passivated();
        instance.passivate(proxy.copy());
    }

    private void noteError(String key, String error) {
        lastErrors.putLast(key, RequestException.shortened(error));
        if (lastErrors.size() > MAX_ERRORS) {
            lastErrors.pollFirstEntry();
        }
    }
}
