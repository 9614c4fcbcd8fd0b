package io.lazuli.samples.teamsite.base;

import java.time.Clock;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What the cloud and the operator tell a role. The web program has it in variables, and a class in its context. */
public record Settings(String deployment, Map<String, String> values) {

    public static Settings ofProgram() {
        return new Settings(System.getenv().getOrDefault("LAZULI_INSTANCE_ID", "team-site").split("/")[0], System.getenv());
    }

    public static Settings ofClass(String deployment, Map<String, String> settings) {
        Map<String, String> values = new HashMap<>(System.getenv());
        values.putAll(settings);
        return new Settings(deployment, values);
    }

    public Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    public String require(String name) {
        return find(name).orElseThrow(() -> new IllegalStateException("the setting " + name + " is missing"));
    }

    /** The members of this group make sites. */
    public String ownersGroup() {
        return deployment + "-owners";
    }

    /** The office's zone decides when a day begins. */
    public Clock clock() {
        return Clock.system(find("TIME_ZONE").map(ZoneId::of).orElse(ZoneOffset.UTC));
    }

    /** Leaves out the values, since some are secret. */
    @Override
    public String toString() {
        return "Settings of " + deployment;
    }
}
