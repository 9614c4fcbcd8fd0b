package io.lazuli.host.disk;

import io.lazuli.host.InstanceSpec;
import io.lazuli.host.Isolation;

/**
 * Whose files a working directory has.
 *
 * @param role empty for the current directory of the deployment's role hosts, which they share
 */
public record FileOwner(String deployment, String role) {

    public boolean includes(InstanceSpec spec) {
        return spec.key().deployment().equals(deployment)
                && (isShared() ? spec.isolation() == Isolation.SERVICE : spec.key().role().equals(role));
    }

    /** Its files stay when its instances end. */
    boolean isShared() {
        return role.isEmpty();
    }

    /** Below the node's data directory. */
    String place() {
        return isShared() ? "host/work/" + deployment : "host/instances/" + deployment + "." + role + ".*";
    }

    @Override
    public String toString() {
        return isShared() ? "a role of deployment " + deployment : "role " + deployment + "/" + role;
    }
}
