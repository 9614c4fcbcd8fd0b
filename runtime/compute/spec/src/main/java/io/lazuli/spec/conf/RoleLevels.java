package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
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
        Stream<RoleKey<?>> atTop = RoleKeyTable.ROWS.stream().filter(key -> key.isAtTop() && root.containsKey(key.name()));
        return Stream.concat(atTop, root.toConfig().getObject("roles").values().stream().flatMap(role -> keysIn(role, "")))
                .map(RoleKey::feature).distinct().toList();
    }

    /** The rows of a block's keys, also of those in inner blocks. */
    private static Stream<RoleKey<?>> keysIn(ConfigValue block, String prefix) {
        return !(block instanceof ConfigObject keys) ? Stream.empty() : keys.keySet().stream()
                .flatMap(name -> RoleKeyTable.matching(prefix + name).stream()
                        .flatMap(key -> Stream.concat(Stream.of(key), keysIn(keys.get(name), prefix + name + "."))));
    }

    /** The features that depend on a value, and not on its key. */
    public static Stream<RoleFeature> ofValues(List<RoleSpec> roles) {
        return roles.stream().flatMap(role -> RoleKeyTable.ROWS.stream().flatMap(key -> key.featuresOfValue(role)));
    }
}
