package io.lazuli.fabric;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Setting;
import io.lazuli.fabric.api.UpdateService.Source;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.ProgramVariables;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Which settings a role gets: the package's, then those of the whole deployment, then its own. Pure. */
final class AppliedSettings {

    private AppliedSettings() {}

    /** The same overrides, with the settings of the whole deployment given to each role that lacks its own. */
    static Overrides byRole(Overrides overrides, PackageManifest manifest) {
        Map<String, String> spread = new HashMap<>();
        overrides.filter((role, property) -> role.equals(Overrides.ALL_ROLES)).values().forEach((key, value) -> {
            String property = key.substring(key.indexOf('.') + 1);
            String name = property.substring(property.indexOf('.') + 1);
            manifest.roles().stream().filter(role -> !isAddressOf(role.kind(), role.isolation(), role.options(), name))
                    .forEach(role -> spread.put(Overrides.key(role.name(), property), value));
        });
        return new Overrides(spread, true).and(overrides.filter((role, property) -> !role.equals(Overrides.ALL_ROLES)));
    }

    /** Most {@code .env} files have a {@code PORT}. A web program must listen where the cloud says. */
    static boolean isAddressOf(RoleKind kind, Isolation isolation, RoleOptions options, String name) {
        return kind == RoleKind.WEB && isolation == Isolation.PROCESS && !options.hasOwnImage()
                && (ProgramVariables.PORTS.contains(name) || ProgramVariables.HOSTS.contains(name));
    }

    /** In the order of role and key. */
    static List<Setting> list(List<RoleSpec> roles, Overrides overrides) {
        Set<String> slots = overrides.slots();
        List<Setting> all = new ArrayList<>();
        for (RoleSpec role : roles) {
            role.settings().forEach((key, value) ->
                    all.add(new Setting(role.name(), key, source(slots, role, key), value, Optional.empty())));
            role.secrets().forEach((key, secret) ->
                    all.add(new Setting(role.name(), key, source(slots, role, key), "", Optional.of(secret))));
        }
        all.sort(Comparator.comparing(Setting::role).thenComparing(Setting::key));
        return all;
    }

    private static Source source(Set<String> slots, RoleSpec role, String key) {
        if (slots.contains(Overrides.key(role.name(), Overrides.SETTINGS + key))) {
            return Source.ROLE;
        }
        return slots.contains(Overrides.key(Overrides.ALL_ROLES, Overrides.SETTINGS + key)) ? Source.DEPLOYMENT : Source.PACKAGE;
    }
}
