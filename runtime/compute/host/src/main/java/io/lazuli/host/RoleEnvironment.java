package io.lazuli.host;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.config.SecretVariables;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.net.client.TrustFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which of the node's variables its role hosts and programs get: {@code lazuli.host.environment}.
 *
 * @param inherited handed on in any case
 * @param trust what programs are told to believe, unless the node's variables or their settings say otherwise
 */
public record RoleEnvironment(List<String> inherited, List<String> withheld, Optional<TrustFiles> trust) {

    private static final String WITHHOLD = "lazuli.host.environment.withhold";
    private static final Set<String> FOR_PROGRAMS = Set.of("HOME", "USER", "LOGNAME", "TZ", "TMPDIR", "PATH");

    public RoleEnvironment(List<String> inherited, List<String> withheld) {
        this(inherited, withheld, Optional.empty());
    }

    /** Resolves a node's configuration, and adds the variables that it takes secrets from to those that are withheld. */
    public static Config resolve(Config unresolved) {
        Config config = unresolved.resolve();
        Set<String> withheld = SecretVariables.of(unresolved, System.getenv());
        withheld.addAll(config.getStringList(WITHHOLD));
        return config.withValue(WITHHOLD, ConfigValueFactory.fromIterable(withheld));
    }

    /** All but the secrets. */
    public boolean reachesRoleHost(String name, String value) {
        boolean isOwnSecret = name.startsWith("LAZULI_") && Secrets.isSecret(name, value);
        return inherited.contains(name) || !(isOwnSecret || withheld.contains(name));
    }

    /** A few only. */
    public Map<String, String> ofProgram(Map<String, String> nodeEnvironment) {
        Map<String, String> variables = new TreeMap<>(nodeEnvironment);
        variables.keySet().removeIf(
                name -> !inherited.contains(name) && (!FOR_PROGRAMS.contains(name) || withheld.contains(name)));
        trust.ifPresent(files -> files.variables().forEach(variables::putIfAbsent));
        return variables;
    }
}
