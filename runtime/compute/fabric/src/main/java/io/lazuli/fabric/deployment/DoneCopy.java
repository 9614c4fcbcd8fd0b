package io.lazuli.fabric.deployment;

import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleSpec;

/**
 * A copy with {@code restart = on-failure} whose program has ended by itself with exit code 0. It runs nowhere. A new
 * generation of its instance is another copy, and so runs again.
 *
 * @param node where it ran, and where its log is
 * @param atMillis by that node's clock
 */
public record DoneCopy(String role, int index, long generation, String node, long atMillis) {

    /** Whether the version has this copy, and lets it be done. */
    boolean isIn(Version version) {
        return version.generation(role, index) == generation
                && version.role(role).filter(spec -> index < spec.instances()).filter(RoleSpec::mayFinish).isPresent();
    }

    boolean is(InstanceSpec spec) {
        return spec.generation() == generation && spec.key().index() == index && spec.key().role().equals(role)
                && spec.mayFinish();
    }
}
