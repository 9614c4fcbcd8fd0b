package io.lazuli.spec.conf;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.config.Quantity;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.image.ImageLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * How a {@code service.conf} writes the counts, durations and sizes of its roles.
 *
 * @param warnings of values that may be meant otherwise; they are not refused, since earlier versions have deployed them
 * @param newForm the first key or value that versions before format level 12 cannot read, such as {@code timeout = 2 min}
 */
public record RoleQuantities(List<String> warnings, Optional<String> newForm) {

    /** Memory is never doubted: of the two readings of {@code 1.125G}, one is beyond its limits. */
    private static final String MEMORY = "memory";

    /** Only for a text from which a manifest was made. */
    public static RoleQuantities of(String serviceConf) {
        List<String> warnings = new ArrayList<>();
        List<String> newForms = new ArrayList<>();
        Config config = ServiceConfText.parse(serviceConf, ServiceConf.PATH).toConfig();
        for (String role : new TreeSet<>(config.getObject("roles").keySet())) {
            for (String key : new TreeSet<>(config.getObject("roles." + role).keySet())) {
                String path = "roles." + role + "." + key;
                if (WebConf.KEYS.contains(key)) {
                    newForms.add(path);
                }
                for (String inner : new TreeSet<>(SizingConf.BLOCKS.getOrDefault(key, Set.of()))) {
                    String innerPath = path + "." + inner;
                    if (config.hasPath(innerPath) && kindOf(key + "." + inner).isPresent()) {
                        doubt(key + "." + inner, config.getString(innerPath))
                                .ifPresent(doubt -> warnings.add(innerPath + ": " + doubt));
                    }
                }
                kindOf(key).filter(kind -> config.hasPath(path)).ifPresent(kind -> {
                    if (!kind.isPlain(config, path)) {
                        newForms.add(path + " = " + config.getAnyRef(path));
                    } else {
                        doubt(key, config.getString(path)).ifPresent(doubt -> warnings.add(path + ": " + doubt));
                    }
                });
            }
        }
        if (ServiceConfText.hasUnquotedComma(serviceConf)) {
            newForms.add("a comma within a value that has no quotes");
        }
        return new RoleQuantities(List.copyOf(warnings), newForms.stream().findFirst());
    }

    /** Whether the text has a key that versions before format level 13 do not know. Only for a text as {@link #of} takes it. */
    public static boolean hasSizing(String serviceConf) {
        return hasKey(serviceConf, key -> key.equals(SizingConf.REBALANCE) || SizingConf.BLOCKS.containsKey(key));
    }

    /** The same for format level 15. */
    public static boolean hasIdentity(String serviceConf) {
        return hasKey(serviceConf, IdentityConf.KEYS::contains);
    }

    /** The same for format level 18. */
    public static boolean hasOrigins(String serviceConf) {
        return hasKey(serviceConf, IdentityConf.ORIGINS::equals);
    }

    /** The same for format level 21. */
    public static boolean hasHoldOnException(String serviceConf) {
        return hasKey(serviceConf, WorkflowConf.HOLD_ON_EXCEPTION::equals);
    }

    /** The same for format level 24. */
    public static boolean hasNetworkKeys(String serviceConf) {
        return hasKey(serviceConf, NetworkConf.KEYS::contains);
    }

    /** The same for format level 25. */
    public static boolean hasVolumeKeys(String serviceConf) {
        return hasKey(serviceConf, VolumeConf.KEYS::contains);
    }

    /** The same for format level 26. */
    public static boolean hasImageKeys(String serviceConf) {
        ConfigObject root = ServiceConfText.parse(serviceConf, ServiceConf.PATH);
        return root.containsKey(ImageLock.KEY) || root.containsKey(MountedFiles.DIGESTS) || hasKey(serviceConf, ImageConf::isKey);
    }

    public static boolean hasBuildKey(String serviceConf) {
        return ServiceConfText.parse(serviceConf, ServiceConf.PATH).containsKey(ServiceConf.BUILD);
    }

    /** Whether the text has a key that versions before format level 28 do not know. */
    public static boolean hasGatewayKeys(String serviceConf) {
        return hasKey(serviceConf, GatewayConf::isKey);
    }

    private static boolean hasKey(String serviceConf, Predicate<String> wanted) {
        Config config = ServiceConfText.parse(serviceConf, ServiceConf.PATH).toConfig();
        return config.getObject("roles").keySet().stream().flatMap(role -> config.getObject("roles." + role).keySet().stream())
                .anyMatch(wanted);
    }

    /** Why this value of a role's key may be meant otherwise than it is read. */
    public static Optional<String> doubt(String key, String value) {
        return kindOf(key).filter(kind -> !key.equals(MEMORY))
                .flatMap(kind -> kind.doubt(ConfigValueFactory.fromAnyRef(value).atKey("value"), "value"));
    }

    private static Optional<Quantity> kindOf(String key) {
        if (key.startsWith(VolumeConf.VOLUMES + ".") && key.endsWith("." + VolumeConf.SIZE)) {
            return Optional.of(Quantity.SIZE);
        }
        return Optional.ofNullable(switch (key) {
            case "instances", "max-unavailable", "retries", "concurrency", "max-attempts", "max-live" -> Quantity.COUNT;
            case "heartbeat", "retry-delay", "health-interval", "scale.shrink-after" -> Quantity.DURATION;
            case "scale.messages-per-instance", "scale.requests-per-instance", "scale.work-per-instance" -> Quantity.COUNT;
            case GatewayConf.RATE_BURST -> Quantity.COUNT;
            case MEMORY, GatewayConf.MAX_BODY_SIZE -> Quantity.SIZE;
            default -> key.endsWith("timeout") && !key.startsWith(GatewayConf.RESPONSE_HEADERS) ? Quantity.DURATION : null;
        });
    }
}
