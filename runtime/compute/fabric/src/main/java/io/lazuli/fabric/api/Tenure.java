package io.lazuli.fabric.api;

import io.lazuli.spec.instance.Tenancy;
import java.util.Optional;

/**
 * Who has the name of a deployment. A project keeps it after a removal, until the deployment is purged.
 *
 * @param number 0 until the first purge, and grows with each; nodes keep the logs of each number apart
 * @param held false if the name is free
 */
public record Tenure(Tenancy tenancy, long number, boolean held) {

    /** Of a name about which nothing is stored but its number of events. */
    public static Tenure implied(long revision) {
        return new Tenure(Tenancy.DEFAULT, 0, revision > 0);
    }

    public Optional<String> project() {
        return held ? Optional.of(tenancy.project()) : Optional.empty();
    }

    public Tenure heldBy(Tenancy other) {
        return new Tenure(other, number, true);
    }

    /** Whether a project other than the default one has the name. */
    public boolean isOfTeam() {
        return held && !tenancy.project().equals(Tenancy.DEFAULT.project());
    }
}
