package io.lazuli.support.entity;

import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.Behavior;

/** Wraps the two ways in which the code of a key gets a thread. By default it changes nothing. */
public interface KeyCallObserver {

    /** For the key's setup, messages and signals. */
    default Behavior<Object> around(String key, Behavior<Object> behavior) {
        return behavior;
    }

    /** For the tasks that write and read the key's events and snapshots, which run upgrades, constructors and getters. */
    default Executor around(String key, Executor executor) {
        return executor;
    }

    /** Whether a thread with this frame waits until the pipelined writes of a key are stored. */
    static boolean awaitsCommit(StackTraceElement frame) {
        return frame.getClassName().equals(Outgoing.class.getName()) && frame.getMethodName().equals("awaitDurable");
    }
}
