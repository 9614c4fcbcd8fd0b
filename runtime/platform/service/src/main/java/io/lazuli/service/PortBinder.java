package io.lazuli.service;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeWarnings;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/**
 * Binds the ports of a service that may be taken. Such a port raises a warning and does not stop the node. A port that a stranger
 * has is never retried: the stranger may be a node of this machine, which would find it taken after its next restart.
 * One thread binds at a time, and any thread may stop the binder.
 */
public final class PortBinder {

    /** What follows when another node of this cloud has a shared port, and the system refuses to share it. */
    public enum WhenNotShareable {
        /** The binder retries without a warning, and so takes the port over when the other node stops. */
        RETRY,
        WARN
    }

    /**
     * @param portName the last part of the key {@code lazuli.ports.NAME}
     * @param shared whether the nodes of this machine share the address
     * @param reserved whether another service of this node has the same number
     * @param probe finds out who listens at a shared address; it may block
     * @param listen blocks until the server listens, and throws if it cannot
     */
    public record Binding(
            String portName, HostPort address, boolean shared, boolean reserved, Supplier<PortOwner> probe, Runnable listen) {}

    private final NodeWarnings warnings;
    private final String serviceName;
    private final String subject;
    private final WhenNotShareable whenNotShareable;
    private final Queue<Binding> pending = new ConcurrentLinkedQueue<>();
    private volatile boolean stopped;

    /** @param subject what is served, in the plural, such as {@code databases} */
    public PortBinder(NodeWarnings warnings, String serviceName, String subject, WhenNotShareable whenNotShareable) {
        this.warnings = warnings;
        this.serviceName = serviceName;
        this.subject = subject;
        this.whenNotShareable = whenNotShareable;
    }

    public void add(Binding binding) {
        pending.add(binding);
    }

    /** Tries each pending port once, in the order of {@link #add}. It blocks, and returns false if a port needs a retry. */
    public boolean bindPending() {
        pending.removeIf(binding -> stopped || bind(binding));
        return pending.isEmpty();
    }

    /** No attempt begins after this. The caller closes its own listeners. */
    public void stop() {
        stopped = true;
    }

    /** Returns false if the port needs a retry. */
    private boolean bind(Binding binding) {
        if (binding.reserved()) {
            warn(binding, "another service of this node has that port");
            return true;
        }
        PortOwner owner = binding.shared() ? binding.probe().get() : PortOwner.NOBODY;
        Optional<String> obstacle = switch (owner) {
            case NOBODY, OWN_CLOUD -> listen(binding);
            case STRANGER -> Optional.of("another program or cloud listens there");
            case UNKNOWN -> Optional.of("a program listens there that does not answer");
        };
        if (obstacle.isEmpty() || (owner == PortOwner.OWN_CLOUD && whenNotShareable == WhenNotShareable.RETRY)) {
            warnings.clear(warningCause(binding));
            return obstacle.isEmpty();
        }
        warn(binding, obstacle.get());
        return owner != PortOwner.UNKNOWN;
    }

    /** Returns the obstacle, if there is one. */
    private static Optional<String> listen(Binding binding) {
        try {
            binding.listen().run();
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(Failures.cause(e).getMessage()));
        }
    }

    private void warn(Binding binding, String obstacle) {
        warnings.raise(warningCause(binding), subject + " are not served at " + binding.address() + ": " + obstacle
                + "; free the port or set lazuli.ports." + (binding.shared() ? "shared-" : "") + binding.portName()
                + ", and restart the node");
    }

    private String warningCause(Binding binding) {
        return serviceName + "-port-" + binding.address().port();
    }
}
