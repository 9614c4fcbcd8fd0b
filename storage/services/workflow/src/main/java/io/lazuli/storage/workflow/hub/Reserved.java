package io.lazuli.storage.workflow.hub;

import java.util.List;
import java.util.Locale;

/**
 * The work that a hub keeps from workers without filters. They would fail the workflows and steps of roles.
 *
 * @param roles the workflow roles of the hub's deployment, in lower case
 */
record Reserved(boolean all, List<String> roles) {

    static final Reserved NOTHING = new Reserved(false, List.of());
    /** Until the roles are known. */
    static final Reserved ALL = new Reserved(true, List.of());

    /** A workflow has the name of its role, and a step is {@code ROLE.STEP}. */
    boolean covers(Lane.Key lane) {
        String name = lane.name().toLowerCase(Locale.ROOT);
        return all || roles.stream().anyMatch(role -> lane.episodes() ? name.equals(role) : name.startsWith(role + "."));
    }
}
