package io.lazuli.testkit;

import io.lazuli.role.EntityRef;
import io.lazuli.role.EntityRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.support.entity.Call;
import io.lazuli.support.entity.Commands;
import io.lazuli.support.entity.EntityHost;
import io.lazuli.support.entity.KeyProxy;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.persistence.TypeWarnings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The instance of an entity role. Its reminders follow {@link TestCloud#advance}, and a key sleeps after 2 min without a command.
 * Journals and reminders outlive {@link #stop} and {@link #crash}, for the next instance.
 *
 * @param <C> the entity's commands
 */
public final class TestEntities<C> extends TestInstance {

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    final Class<?> roleClass;
    private final EntityHost host;
    /** Guarded by the clock, as the next. */
    private final Map<String, KeyProxy> proxies = new HashMap<>();
    private final Map<Long, String> keysByCopy = new HashMap<>();
    private long copies;
    private boolean closed;

    TestEntities(TestContext context, Supplier<? extends EntityRole<C>> role, TypeWarnings warnings) {
        super(context);
        this.roleClass = role.get().getClass();
        this.host = new EntityHost(new EntityHost.Needs(role::get, Commands.of(roleClass), context.node().json, context,
                this::store, behavior -> behavior, problem -> {}, clock::millis, false, warnings));
    }

    /** What any role of the deployment would get. */
    public EntityRef<C> ref(String key) {
        return context.entity(context.role(), key);
    }

    /** The key's events, to look at, to add those of old code, or to fail a write. */
    public TestJournal journal(String key) {
        return context.cloud.journal(EntityHost.persistenceId(context.role(), key));
    }

    /** The key's reminders by name, each with the time at which it is due. */
    public Map<String, Instant> reminders(String key) {
        synchronized (clock) {
            return context.cloud.reminders.of(context.role(), key);
        }
    }

    /** Whether the key has a copy now. */
    public boolean isLive(String key) {
        synchronized (clock) {
            return keysByCopy.containsValue(key);
        }
    }

    /** Ends the key's copy at once. Commands that it has begun and not answered fail. The next command recovers it. */
    public void restart(String key) {
        clock.change(() -> Optional.ofNullable(proxies.get(key)).filter(KeyProxy::hasCopy).ifPresent(live -> end(live, true)));
        clock.settle();
    }

    WorkerRole running(Optional<WorkerRole> queue) {
        return new WorkerRole() {
            @Override
            public void onStart(RoleContext given) throws Exception {
                context.actors().spawn(host.behavior());
                host.stopped().thenRun(() -> {
                    if (!context.stopping()) {
                        fail(new IllegalStateException("the role has terminated the actor system"));
                        context.stop();
                    }
                });
                if (queue.isPresent()) {
                    queue.get().onStart(given);
                }
            }

            @Override
            public void run(RoleContext given) throws Exception {
                try {
                    if (queue.isPresent()) {
                        queue.get().run(given);
                        queue.get().onStop(given);
                    }
                    clock.park(given::stopping);
                } finally {
                    close();
                }
            }
        };
    }

    CompletionStage<Reply> call(EntityRequest.Call asked) {
        Call call = Call.of(asked.key(), asked.command(), asked.timeoutMillis(), nowNanos());
        clock.change(() -> {
            KeyProxy proxy = proxies.computeIfAbsent(call.key(), KeyProxy::new);
            proxy.add(call, nowNanos());
            advance(proxy);
        });
        return call.result().thenApply(Reply.class::cast);
    }

    private void advance(KeyProxy proxy) {
        if (closed) {
            proxy.close("the instance has ended");
            return;
        }
        if (proxy.isVacant() && proxy.size() > 0) {
            proxy.activated(++copies);
            keysByCopy.put(copies, proxy.key());
            ask(proxy, new CopyRequest.Activate(copies, proxy.key()), ended -> {
                keysByCopy.remove(proxy.copy());
                proxy.ended((Reply.Ended) ended);
            });
        }
        for (Call call : proxy.deliver()) {
            ask(proxy, new CopyRequest.Deliver(proxy.copy(), call.command(), call.leftMillis(nowNanos())), reply -> {
                if (reply instanceof Reply.Result result) {
                    proxy.answered(call, nowNanos());
                    clock.schedule(IDLE_TIMEOUT, () -> sleepIfIdle(proxy));
                    call.result().complete(result);
                } else {
                    proxy.skipped(call);
                }
            });
        }
    }

    private void ask(KeyProxy proxy, CopyRequest request, Consumer<Reply> then) {
        host.ask(request).thenAccept(reply -> clock.change(() -> {
            then.accept(reply);
            advance(proxy);
        }));
    }

    private void sleepIfIdle(KeyProxy proxy) {
        if (proxy.canSleep() && proxy.idleMillis(nowNanos()) >= IDLE_TIMEOUT.toMillis()) {
            end(proxy, false);
        }
    }

    private void end(KeyProxy proxy, boolean now) {
        proxy.passivated();
        host.ask(new CopyRequest.Passivate(proxy.copy(), now));
    }

    private void close() {
        clock.change(() -> {
            closed = true;
            keysByCopy.clear();
            proxies.values().forEach(this::advance);
        });
        host.stop();
    }

    private CompletionStage<Reply> store(Request request) {
        synchronized (clock) {
            String key = keysByCopy.get(switch (request) {
                case EntityRequest.Remind remind -> remind.copy();
                case EntityRequest.CancelReminder cancel -> cancel.copy();
                default -> ((JournalRequest) request).id().copy();
            });
            if (key == null) {
                return RequestException.failed("this copy of the entity has ended");
            }
            switch (request) {
                case EntityRequest.Remind remind -> context.cloud.reminders.set(
                        new TestReminders.Name(context.role(), key, remind.name()), remind.command(), remind.delayMillis());
                case EntityRequest.CancelReminder cancel ->
                        context.cloud.reminders.cancel(new TestReminders.Name(context.role(), key, cancel.name()));
                default -> {
                    return context.node().store((JournalRequest) request);
                }
            }
            return CompletableFuture.completedFuture(Reply.DONE);
        }
    }

    /** May overflow, which leaves differences right. */
    private long nowNanos() {
        return clock.millis() * TimeUnit.MILLISECONDS.toNanos(1);
    }
}
