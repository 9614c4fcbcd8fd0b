package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells by the table which features, and so which format levels, a package or a version needs. Pure. */
public final class RoleLevels {

    private RoleLevels() {}

    /**
     * A key that is set by hand counts also with its default value, since every node parses it again.
     *
     * @param keys set by hand, by role and then by key
     */
    public static Stream<RoleFeature> ofVersion(List<RoleSpec> roles, Map<String, Map<String, String>> keys) {
        Stream<RoleFeature> byHand = keys.entrySet().stream().flatMap(role -> role.getValue().keySet().stream())
                .flatMap(name -> RoleKeyTable.matching(name).stream()).map(RoleKey::feature);
        Stream<RoleFeature> changed = RoleKeyTable.ROWS.stream()
                .filter(key -> roles.stream().anyMatch(key::differsFromDefault)).map(RoleKey::feature);
        RoleFeature least = keys.containsKey(RoleKeys.ALL_ROLES) ? RoleFeature.DATABASES
                : keys.isEmpty() ? RoleFeature.FIRST : RoleFeature.APPLICATIONS;
        return Stream.of(Stream.of(least), byHand, changed, ofValues(roles)).flatMap(features -> features);
    }

    /** Every key that the text names counts, whatever its value. The text must be one from which a manifest was made. */
    public static List<RoleFeature> ofText(String serviceConf) {
        ConfigObject root = ServiceConfText.parse(serviceConf, ServiceConf.PATH);
        Set<String> inRoles = root.toConfig().getObject("roles").values().stream()
                .flatMap(role -> ((ConfigObject) role).keySet().stream()).collect(Collectors.toSet());
        return RoleKeyTable.ROWS.stream().filter(key -> (key.isAtTop() ? root.keySet() : inRoles).contains(key.name()))
                .map(RoleKey::feature).distinct().toList();
    }

    /** The features that depend on a value, and not on its key. */
    public static Stream<RoleFeature> ofValues(List<RoleSpec> roles) {
        return roles.stream().flatMap(role -> RoleKeyTable.ROWS.stream().flatMap(key -> key.featuresOfValue(role)));
    }
}
