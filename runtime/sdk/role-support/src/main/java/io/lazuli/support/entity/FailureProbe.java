package io.lazuli.support.entity;

import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ExtensibleBehavior;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;

/**
 * Sees what a behavior throws for one message, before a supervisor of the role catches it. Pekko tells nobody of that, so this
 * uses one of its internal classes. The testkit's tests pin that for each version of Pekko.
 */
final class FailureProbe {

    private Throwable failure;

    /** A copy of a started behavior with the probe below all its interceptors. The behavior that it returns has no probe. */
    <M> Behavior<M> within(Behavior<M> started) {
        if (started instanceof InterceptorImpl<M, ?> intercepted) {
            return below(intercepted);
        }
        return new ExtensibleBehavior<>() {
            @Override
            public Behavior<M> receive(TypedActorContext<M> context, M message) {
                try {
                    return Behavior.interpretMessage(started, context, message);
                } catch (Throwable e) {
                    failure = e;
                    throw e;
                }
            }

            @Override
            public Behavior<M> receiveSignal(TypedActorContext<M> context, Signal signal) {
                return Behavior.interpretSignal(started, context, signal);
            }
        };
    }

    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    private <M, I> Behavior<M> below(InterceptorImpl<M, I> intercepted) {
        return intercepted.replaceNested(within(intercepted.nestedBehavior()));
    }
}
