package io.lazuli.packing.input;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Marks what a thread reads as stored in the cloud, or as a part of a backup. An earlier version may have accepted it without
 * today's limits on expansion, so those do not refuse it. Never open one around input that a team has just sent.
 */
public final class StoredInput implements AutoCloseable {

    private static final ThreadLocal<StoredInput> OF_THREAD = new ThreadLocal<>();

    private final Deque<Runnable> releases = new ArrayDeque<>();

    private StoredInput() {}

    /** The same thread must close it, and open no other until then. */
    public static StoredInput open() {
        StoredInput input = new StoredInput();
        OF_THREAD.set(input);
        return input;
    }

    public static boolean isOpen() {
        return OF_THREAD.get() != null;
    }

    /** Runs the action when the one that this thread has open is closed. */
    public static void onClose(Runnable release) {
        OF_THREAD.get().releases.push(release);
    }

    @Override
    public void close() {
        OF_THREAD.remove();
        releases.forEach(Runnable::run);
    }
}
