package io.lazuli.host.code;

import io.lazuli.host.StorageAccess;
import io.lazuli.host.log.Mask;
import io.lazuli.host.sandbox.Sandboxes;
import java.util.Map;
import java.util.Optional;

/**
 * What a node has fetched and checked for one run.
 *
 * @param storage of the project's account; empty where the code gets the node's own account
 * @param secrets the values of settings by their keys
 * @param sandboxes present if the code may run only in a sandbox
 */
public record Grant(Optional<StorageAccess> storage, Map<String, String> secrets, Optional<Sandboxes> sandboxes) {

    public static final Grant NONE = new Grant(Optional.empty(), Map.of(), Optional.empty());

    public Grant {
        secrets = Map.copyOf(secrets);
    }

    /** Hides the secrets. */
    public Mask mask() {
        return Mask.of(secrets.values());
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "Grant[" + storage + ", " + secrets.keySet() + "]";
    }
}
