package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.UpdateApi;
import java.util.ArrayList;
import java.util.List;

/** The values that a command sets instead of a package's, and those that it takes back. Each begins with its role. */
record Overrides(List<String> counts, List<String> settings, List<String> routes, List<String> memory, List<String> unset) {

    /** None yet; the lists can be added to. */
    Overrides() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    /** With {@code reset}, all other keys return to the package's values. */
    UpdateApi.Change change(boolean reset) {
        return new UpdateApi.Change(null, counts, settings, routes, memory, null, null, null, unset, reset ? true : null);
    }
}
