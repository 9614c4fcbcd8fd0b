package io.lazuli.support.persistence;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorPaths;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.MDC;

/** Tells the plug-ins of an actor system whose journals an actor uses: those of its nearest ancestor that has any. */
public final class PersistenceScopes implements Extension {

    /** Makes the plug-ins the default ones of an actor system. */
    public static final String SETTINGS = """
            pekko.persistence.journal.plugin = lazuli.role.events
            pekko.persistence.snapshot-store.plugin = lazuli.role.snapshots
            pekko.persistence.state.plugin = lazuli.role.states
            """;

    private static final ExtensionId<PersistenceScopes> ID = new ExtensionId<>() {
        @Override
        public PersistenceScopes createExtension(ActorSystem<?> system) {
            return new PersistenceScopes();
        }
    };
    private static final ThreadLocal<ActorPath> RUNNING = new ThreadLocal<>();

    private final Map<ActorPath, PersistenceScope> scopes = new ConcurrentHashMap<>();

    private PersistenceScopes() {}

    static PersistenceScopes of(ActorSystem<?> system) {
        return ID.apply(system);
    }

    /** The behavior, whose actor and descendants use the scope's journals. */
    public static Behavior<Object> within(Function<ActorContext<Object>, PersistenceScope> scope, Behavior<Object> behavior) {
        return Behaviors.setup(context -> {
            Map<ActorPath, PersistenceScope> scopes = of(context.getSystem()).scopes;
            ActorPath path = context.getSelf().path();
            scopes.put(path, scope.apply(context));
            return Behaviors.intercept(() -> new Registration(path, () -> scopes.remove(path)), behavior);
        });
    }

    /** Whether this thread handles a message for the actor of a role. */
    public static boolean isInActor() {
        return RUNNING.get() != null;
    }

    Optional<PersistenceScope> ofActor(ActorPath actor) {
        for (ActorPath path = actor; path != path.parent(); path = path.parent()) {
            PersistenceScope scope = scopes.get(path);
            if (scope != null) {
                return Optional.of(scope);
            }
        }
        return Optional.empty();
    }

    /**
     * Pekko calls a store of durable states without saying for which actor. A descendant is known only by the logging
     * context, which a {@code DurableStateBehavior} sets before each call.
     */
    Optional<PersistenceScope> ofThisThread() {
        return Optional.ofNullable(RUNNING.get())
                .or(() -> Optional.ofNullable(MDC.get("pekkoSource")).map(ActorPaths::fromString)).flatMap(this::ofActor);
    }

    private static final class Registration extends BehaviorInterceptor<Object, Object> {

        private final ActorPath path;
        private final Runnable remove;

        Registration(ActorPath path, Runnable remove) {
            super(Object.class);
            this.path = path;
            this.remove = remove;
        }

        /** An actor that ends in its setup gets no {@code PostStop}. */
        @Override
        public Behavior<Object> aroundStart(TypedActorContext<Object> context, PreStartTarget<Object> target) {
            boolean alive = false;
            try {
                Behavior<Object> started = target.start(context);
                alive = Behavior.isAlive(started);
                return started;
            } finally {
                if (!alive) {
                    remove.run();
                }
            }
        }

        @Override
        public Behavior<Object> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
            RUNNING.set(path);
            try {
                return target.apply(context, message);
            } finally {
                RUNNING.set(null);
            }
        }

        @Override
        public Behavior<Object> aroundSignal(TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
            if (signal instanceof PostStop) {
                remove.run();
            }
            return target.apply(context, signal);
        }
    }
}
