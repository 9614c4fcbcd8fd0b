package io.lazuli.spec.conf;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.config.Quantity;
import io.lazuli.packing.ServiceConfText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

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
                Optional<RoleKey<?>> row = RoleKeyTable.named(key);
                if (row.filter(own -> own.feature().equals(RoleFeature.APPLICATIONS)).isPresent()) {
                    newForms.add(path);
                }
                for (String inner : row.filter(RoleKey::isBlock).isPresent() ? RoleKeyTable.namesIn(key) : Set.<String>of()) {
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

    /** Why this value of a role's key may be meant otherwise than it is read. */
    public static Optional<String> doubt(String key, String value) {
        return kindOf(key).filter(kind -> !key.equals(MEMORY))
                .flatMap(kind -> kind.doubt(ConfigValueFactory.fromAnyRef(value).atKey("value"), "value"));
    }

    private static Optional<Quantity> kindOf(String key) {
        return RoleKeyTable.matching(key).filter(row -> !row.has(RoleKey.Trait.UNDOUBTED)).flatMap(row -> row.type().limits())
                .map(KeyType.Limits::quantity);
    }
}
