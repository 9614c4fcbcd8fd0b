package io.lazuli.spec.instance;

import io.lazuli.kernel.wire.WireMessage;

/**
 * Whose code a deployment is.
 *
 * @param account the storage account that its roles get; empty for the one that the node's settings name
 * @param sandbox whether the code may run only in a sandbox
 * @param network whether each of its sandboxes must have a network of its own
 */
public record Tenancy(String project, String account, boolean sandbox, boolean network) implements WireMessage {

    /** Of every deployment that was never given to a project. */
    public static final Tenancy DEFAULT = new Tenancy("default", "", false);

    /** On the shared network. */
    public Tenancy(String project, String account, boolean sandbox) {
        this(project, account, sandbox, false);
    }

    /** Older nodes send none. */
    public static Tenancy orDefault(Tenancy sent) {
        return sent == null ? DEFAULT : sent;
    }
}
