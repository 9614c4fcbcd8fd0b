package io.lazuli.cli.kubernetes;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;

/**
 * Lets one rollout run at a time. Two could each find the cloud whole, and each stop a pod. The lock is a ConfigMap,
 * because only one caller can create it.
 */
final class RolloutLock implements AutoCloseable {

    private static final String NAME = "lazuli-rollout";

    private final Kubectl kubectl;
    private final Console console;
    private boolean released;

    RolloutLock(Kubectl kubectl, Console console) {
        this.kubectl = kubectl;
        this.console = console;
        try {
            kubectl.run("create", "configmap", NAME);
        } catch (CliException e) {
            throw new CliException(e.getMessage() + ". If it exists, another rollout runs, or one was killed: "
                    + "then remove it with 'kubectl delete configmap " + NAME + "'");
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "rollout-lock"));
    }

    /** Fails if a signal has released the lock. */
    synchronized void requireHeld() {
        if (released) {
            throw new CliException("interrupted");
        }
    }

    /** Also runs when a signal ends the JVM. Only the first call does anything. */
    @Override
    public synchronized void close() {
        if (released) {
            return;
        }
        released = true;
        try {
            kubectl.run("delete", "configmap", NAME);
        } catch (CliException e) {
            console.note("lazuli: warning: the next rollout needs this done: " + e.getMessage());
        }
    }
}
