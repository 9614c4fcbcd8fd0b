package io.lazuli.fabric.scaler;

import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.ScaleRule;
import java.util.List;

/**
 * What the controller knows of a role that follows its rule.
 *
 * @param createdAtMillis tells a deployment from an earlier one of its name
 * @param ready the copies that work
 * @param failing how many instances crash, fail their health check or have no node
 * @param newestReadyMillis when the last of {@code ready} became so, in epoch milliseconds
 */
public record Watched(
        String deployment, long createdAtMillis, Tenancy tenancy, RoleSpec role, boolean updating, List<CopyId> ready,
        int failing, long newestReadyMillis) {

    ScaleRule rule() {
        return role.scaleRule();
    }

    int count() {
        return role.instances();
    }

    /** Empty if the rule needs no queue. A role that may be at zero is woken by its queue in any case. */
    String queue() {
        return !reads(rule().messagesPerInstance()) ? ""
                : rule().queue().isEmpty() ? role.options().queue().of(deployment, role.name()).name() : rule().queue();
    }

    boolean readsRequests() {
        return role.options().listens(role.kind()) && reads(rule().requestsPerInstance());
    }

    boolean readsWork() {
        return role.kind() == RoleKind.WORKFLOW && reads(rule().workPerInstance());
    }

    private boolean reads(int target) {
        return target > 0 || rule().min() == 0;
    }
}
