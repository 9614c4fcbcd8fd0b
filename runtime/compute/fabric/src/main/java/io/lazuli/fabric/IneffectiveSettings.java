package io.lazuli.fabric;

import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.deployment.BuildLedger;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.spec.role.RoleSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of the settings of a change that do not reach a program, or not yet. It prints no value. Pure. */
final class IneffectiveSettings {

    private IneffectiveSettings() {}

    /** The variables that the cloud sets itself for some of these roles. As a setting of such a role they are refused. */
    static List<String> overridden(List<RoleSpec> roles, Change change) {
        return names(change.overrides().filter((role, property) -> role.equals(Overrides.ALL_ROLES)).slots()).flatMap(name -> {
            List<String> ignoring = roles.stream()
                    .filter(role -> AppliedSettings.isAddressOf(role.kind(), role.isolation(), role.options(), name))
                    .map(role -> "'" + role.name() + "'").toList();
            return ignoring.isEmpty() ? Stream.empty() : Stream.of("the setting " + name + " has no effect on the web "
                    + (ignoring.size() == 1 ? "role " : "roles ") + String.join(", ", ignoring) + ": the cloud sets " + name
                    + " to where the program must listen. For another meaning, let the program read another name");
        }).toList();
    }

    /** The variables of builds that a change without a new package sets or unsets. */
    static List<String> ofBuilds(DeploymentState state, Change change) {
        return ofBuilds(state.name(), optionsIfBuilt(state), change);
    }

    static List<String> ofBuilds(String deployment, BuildOptions builds, Change change) {
        Set<String> slots = Stream.concat(change.overrides().slots().stream(), change.unset().stream().map(Overrides::slot))
                .collect(Collectors.toSet());
        String deploy = "lazuli deploy " + (builds.build() ? "." : "FOLDER|FILE") + " --name " + deployment;
        return names(slots).filter(builds.variables()::containsKey).map(name ->
                builds.variables().get(name).source() == BuildOptions.Source.ROLES
                        ? "builds get " + name + " too, and what was built keeps the old value. It needs a new build;"
                                + " run this in the application's folder:\n  " + deploy
                        : "builds get a value of their own for " + name + ", which stays as it is. To use the roles' value, it"
                                + " needs a new build; run this in the application's folder:\n  " + deploy + " --build-set "
                                + ShellQuoting.quoteIfNeeded(name)).toList();
    }

    /** The names of the secrets whose new values reach the package only by a build. */
    static Set<String> secretsOfBuilds(DeploymentState state) {
        BuildOptions builds = optionsIfBuilt(state);
        Set<String> names = new HashSet<>(builds.secretNames());
        state.current().overrides().secrets().values().forEach(ofRole -> ofRole.forEach((key, secret) -> {
            if (BuildOptions.Variable.OF_ROLES.equals(builds.variables().get(key))) {
                names.add(secret.name());
            }
        }));
        return names;
    }

    private static BuildOptions optionsIfBuilt(DeploymentState state) {
        BuildOptions builds = BuildLedger.of(state).options();
        return builds.build() || (!builds.variables().isEmpty()
                && state.versions().originOf(state.versions().number(), state.packageDigest()).exists())
                ? builds : BuildOptions.NONE;
    }

    /** The names of the settings among keys of {@link Overrides}, in order. */
    private static Stream<String> names(Set<String> slots) {
        return slots.stream().map(slot -> slot.substring(slot.indexOf('.') + 1))
                .filter(property -> property.startsWith(Overrides.SETTINGS))
                .map(property -> property.substring(Overrides.SETTINGS.length())).distinct().sorted();
    }
}
