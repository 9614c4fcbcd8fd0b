package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the key {@code endpoints} of a role: further HTTP ports of its image, each with addresses of its own. */
final class EndpointConf {

    static final String KEY = "endpoints";

    private EndpointConf() {}

    /** By the names of the endpoints. */
    static Map<String, Integer> ports(RoleDraft role, String key) throws InvalidPackageException {
        if (!(role.keys().get(key) instanceof ConfigObject block)) {
            throw role.wrong(key, "must give each endpoint a name, as in " + key + " { console { port = 9001 } }");
        }
        if (block.size() > PackageLimits.MAX_ENDPOINTS_PER_ROLE) {
            throw role.wrong(key, "can have at most " + PackageLimits.MAX_ENDPOINTS_PER_ROLE + " entries, not " + block.size());
        }
        Map<String, Integer> ports = new HashMap<>();
        for (Map.Entry<String, ConfigValue> endpoint : new TreeMap<>(block).entrySet()) {
            String name = endpoint.getKey();
            if (!name.matches(ServiceConf.NAME_REGEX)) {
                throw role.wrong(key, "the name of an endpoint must have 1 to 63 characters: a-z, 0-9 and inner hyphens, not '"
                        + name + "'");
            }
            String entry = key + "." + name;
            if (!(endpoint.getValue() instanceof ConfigObject keys)) {
                throw role.wrong(entry, "must be a block, as in " + name + " { port = 9001 }");
            }
            role.refuseUnknownKeys(entry, keys, key + ".NAME");
            String port = entry + "." + NetworkConf.PORT;
            if (!role.has(port)) {
                throw role.wrong(port, "is missing; name the port on which the image serves this endpoint");
            }
            ports.put(name, NetworkConf.PORT_NUMBER.reader().read(role, port));
        }
        return ports;
    }

    /** By the names of the endpoints, which have been read. */
    static Map<String, List<Route>> routes(RoleDraft role) {
        return role.options().network().endpointNames().stream().filter(name -> role.has(routesKey(name)))
                .collect(Collectors.toMap(name -> name, name -> RoleConf.routes(role, routesKey(name))));
    }

    private static String routesKey(String endpoint) {
        return KEY + "." + endpoint + ".routes";
    }

    /** Roles and endpoints get their default host names by one rule, so a name stands for only one of them. */
    static void checkNames(SettingsReader top, List<RoleManifest> roles) {
        Map<String, String> owners = new HashMap<>();
        roles.forEach(role -> owners.put(role.name(), "a role"));
        for (RoleManifest role : roles) {
            for (String name : role.options().network().endpointNames()) {
                String owner = owners.putIfAbsent(name, "an endpoint of role '" + role.name() + "'");
                if (owner != null) {
                    throw top.under("roles." + role.name() + "." + KEY).wrong(name, "has the name of " + owner + "; rename it");
                }
            }
        }
    }
}
