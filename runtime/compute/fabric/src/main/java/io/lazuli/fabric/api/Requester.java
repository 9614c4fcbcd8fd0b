package io.lazuli.fabric.api;

import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Resource;
import java.util.Optional;

/**
 * On whose behalf the fabric acts.
 *
 * @param named as {@link Call#project}
 * @param admittedIn as {@link Call#admittedIn}
 */
public record Requester(Caller caller, Optional<String> named, Optional<String> admittedIn) {

    /** The cloud itself, and its owner. */
    public static final Requester CLOUD = new Requester(Caller.ADMIN, Optional.empty(), Optional.empty());

    public static Requester of(Call call) {
        return new Requester(call.caller(), call.project(), call.admittedIn());
    }

    /** The cloud, for work that must not touch what another project has. */
    public static Requester within(String project) {
        return new Requester(Caller.ADMIN, Optional.of(project), Optional.of(project));
    }

    /** The one that gets a new deployment. */
    public String project() {
        return named.or(() -> admittedIn).orElse(Resource.DEFAULT_PROJECT);
    }
}
