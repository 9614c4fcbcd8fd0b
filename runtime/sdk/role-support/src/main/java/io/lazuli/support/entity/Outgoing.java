package io.lazuli.support.entity;

import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.support.link.RequestException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Makes the asks, tells and queue puts of a copy with a {@link WritePipeline} wait for its earlier writes. The copy is known by
 * the thread while that runs its behavior. On any other thread it is known by the reference or queue, which it was given.
 */
final class Outgoing {

    private static final ThreadLocal<WritePipeline> RUNNING = new ThreadLocal<>();

    private Outgoing() {}

    /** Of the copy whose behavior this thread runs. */
    static Optional<WritePipeline> ofThisThread() {
        return Optional.ofNullable(RUNNING.get());
    }

    static Behavior<Object> around(WritePipeline pipeline, Behavior<Object> behavior) {
        return Behaviors.intercept(() -> new Marker(pipeline), behavior);
    }

    /** For the tasks that read the copy's events and snapshots, and so the references in them. */
    static Executor executor(WritePipeline pipeline, Executor executor) {
        return task -> executor.execute(() -> marked(pipeline, () -> {
            task.run();
            return null;
        }));
    }

    private static <T> T marked(WritePipeline pipeline, Supplier<T> work) {
        RUNNING.set(pipeline);
        try {
            return work.get();
        } finally {
            // Removing the entry would make a new one for each message.
            RUNNING.set(null);
        }
    }

    static RoleContext context(WritePipeline pipeline, RoleContext instance) {
        return (RoleContext) Proxy.newProxyInstance(Outgoing.class.getClassLoader(), new Class<?>[] {RoleContext.class},
                (proxy, method, arguments) -> {
                    Object result = invoke(instance, proxy, method, arguments);
                    return result instanceof RoleQueue queue ? queue(pipeline, queue) : EntityClient.sentBy(pipeline, result);
                });
    }

    private static RoleQueue queue(WritePipeline pipeline, RoleQueue queue) {
        return (RoleQueue) Proxy.newProxyInstance(Outgoing.class.getClassLoader(), new Class<?>[] {RoleQueue.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("put") || method.getName().equals("delete")) {
                        awaitDurable(ofThisThread().orElse(pipeline));
                    }
                    return invoke(queue, proxy, method, arguments);
                });
    }

    private static Object invoke(Object target, Object proxy, Method method, Object[] arguments) throws Throwable {
        try {
            return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static void awaitDurable(WritePipeline pipeline) {
        try {
            pipeline.durable(0).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RoleStorageException(0, "", "interrupted while waiting for the entity's writes", e);
        } catch (ExecutionException e) {
            throw new RoleStorageException(0, "", notSent(e.getCause()), e.getCause());
        }
    }

    static String notSent(Throwable failure) {
        return "nothing was sent, because the sender's writes are not stored: " + RequestException.messageOf(failure);
    }

    private static final class Marker extends BehaviorInterceptor<Object, Object> {

        private final WritePipeline pipeline;

        Marker(WritePipeline pipeline) {
            super(Object.class);
            this.pipeline = pipeline;
        }

        @Override
        public Behavior<Object> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
            return marked(pipeline, () -> target.apply(context, message));
        }

        @Override
        public Behavior<Object> aroundSignal(TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
            return marked(pipeline, () -> target.apply(context, signal));
        }
    }
}
