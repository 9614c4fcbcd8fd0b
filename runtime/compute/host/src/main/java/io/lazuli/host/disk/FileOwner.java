package io.lazuli.host.disk;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import java.util.Set;

/**
 * Whose files a working directory has.
 *
 * @param role empty for the current directory of the deployment's role hosts, which they share. A shared volume has the
 *     name of the group
 */
public record FileOwner(String deployment, String role) {

    static FileOwner of(InstanceKey key) {
        return new FileOwner(key.deployment(), key.role());
    }

    public boolean includes(InstanceSpec spec) {
        return spec.key().deployment().equals(deployment)
                && (isShared() ? spec.isolation() == Isolation.SERVICE
                        : isGroup() ? spec.inGroup() : spec.key().role().equals(role));
    }

    private boolean isGroup() {
        return role.equals(InstanceKey.GROUP_ROLE);
    }

    /** Its files stay when its instances end. */
    boolean isShared() {
        return role.isEmpty();
    }

    /** Below the node's data directory. */
    String place(Set<InstanceKey> withVolumes) {
        if (isGroup()) {
            return "shared volumes";
        }
        return isShared() ? "host/work/" + deployment : "host/instances/" + deployment + "." + role + ".*"
                + (withVolumes.stream().map(FileOwner::of).anyMatch(this::equals) ? " and in volumes" : "");
    }

    @Override
    public String toString() {
        return isShared() || isGroup() ? "a role of deployment " + deployment : "role " + deployment + "/" + role;
    }
}
