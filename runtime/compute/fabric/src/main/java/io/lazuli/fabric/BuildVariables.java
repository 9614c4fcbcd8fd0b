package io.lazuli.fabric;

import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOptions.Source;
import io.lazuli.fabric.api.BuildOptions.Variable;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.deployment.Version;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the settings that a build takes from the roles, as they will be after the deploy of its result. Pure. */
final class BuildVariables {

    private BuildVariables() {}

    /**
     * Each is a value or a secret.
     *
     * @throws FabricException if the roles lack a setting, or differ in it
     */
    static Map<String, Variable> resolved(BuildOptions options, Version current, Change change) {
        Set<String> unset = change.unset().stream().map(Overrides::slot).collect(Collectors.toSet());
        Overrides byHand = current.overrides()
                .filter((role, property) -> !change.reset() && !unset.contains(Overrides.slot(Overrides.key(role, property))))
                .and(change.overrides());
        Map<String, Variable> all = new TreeMap<>(options.variables());
        all.replaceAll((key, variable) -> variable.source() == Source.ROLES ? ofRoles(key, byHand, current) : variable);
        return all;
    }

    /** The setting of the whole deployment goes first, then those of single roles, then those of the live package. */
    private static Variable ofRoles(String key, Overrides byHand, Version current) {
        Map<String, Variable> byRole = new TreeMap<>();
        byHand.settings().forEach((role, own) -> Optional.ofNullable(own.get(key))
                .ifPresent(value -> byRole.put(role, new Variable(Source.VALUE, value))));
        byHand.secrets().forEach((role, own) -> Optional.ofNullable(own.get(key))
                .ifPresent(secret -> byRole.put(role, new Variable(Source.SECRET, secret.name()))));
        if (byRole.containsKey(Overrides.ALL_ROLES)) {
            return byRole.get(Overrides.ALL_ROLES);
        }
        if (byRole.isEmpty()) {
            AppliedSettings.list(current.roles(), current.overrides()).stream()
                    .filter(setting -> setting.key().equals(key) && setting.source() == UpdateService.Source.PACKAGE)
                    .forEach(setting -> byRole.put(setting.role(), new Variable(Source.VALUE, setting.value())));
        }
        if (Set.copyOf(byRole.values()).size() != 1) {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the setting '" + key + "' is marked for builds, but "
                    + (byRole.isEmpty() ? "has no value" : "differs between the roles " + String.join(", ", byRole.keySet()))
                    + "; give builds one with --build-set " + key + "=VALUE, or take the mark back with --build-unset " + key);
        }
        return byRole.values().iterator().next();
    }
}
