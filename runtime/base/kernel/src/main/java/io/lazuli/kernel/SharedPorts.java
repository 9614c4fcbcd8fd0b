package io.lazuli.kernel;

import com.typesafe.config.Config;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ports on which a node listens together with the other nodes of its machine. */
public final class SharedPorts {

    private static final String GATEWAY = "lazuli.ports.shared-gateway";

    private SharedPorts() {}

    /** @throws SettingsException if a key has no port */
    public static Set<Integer> of(Config config) {
        return Stream.of(config.hasPath(GATEWAY) ? new SettingsReader(config).intIn(GATEWAY, 0, HostPort.MAX_PORT) : 0,
                        WorkflowPorts.shared(config), IdentityPorts.shared(config), WebDavPorts.shared(config),
                        DatabasePorts.WRITE.shared(config), DatabasePorts.READ.shared(config))
                .filter(port -> port != 0).collect(Collectors.toUnmodifiableSet());
    }
}
