package io.lazuli.support.entity;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells whether a behavior would handle a command now, or put it aside because it recovers, writes or waits for a restart.
 * Pekko offers no way to ask, so this looks at its classes. The testkit's tests pin that for each version of Pekko.
 */
final class Readiness {

    private static final String PERSISTENCE = "org.apache.pekko.persistence.typed.";

    /** Each start of a persistent behavior has its own. Null while there is none. */
    private Object persistence;
    private boolean ready;

    /** @return whether the behavior's own supervisor has restarted it */
    boolean observe(Behavior<?> started) {
        Object before = persistence;
        persistence = null;
        boolean supervised = false;
        Behavior<?> inner = started;
        while (inner instanceof InterceptorImpl<?, ?> intercepted) {
            String name = intercepted.interceptor().getClass().getName();
            persistence = name.startsWith(PERSISTENCE) ? intercepted.interceptor() : persistence;
            supervised |= name.endsWith(".RestartSupervisor");
            inner = intercepted.nestedBehavior();
        }
        boolean backingOff = supervised && inner == Behaviors.empty();
        ready = persistence == null ? !backingOff : inner.getClass().getName().endsWith("$HandlingCommands");
        return backingOff || (before != null && before != persistence);
    }

    boolean isReady() {
        return ready;
    }
}
