package io.lazuli.packing.compose;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a command says about a compose file.
 *
 * @param environment the variables of the caller
 * @param envFiles give further variables; if there are none, {@code .env} does
 * @param profiles those that are on; if there are none, {@code COMPOSE_PROFILES} names them
 * @param build if not, a service with the key {@code build} runs its {@code image}
 * @param without the services that are left out
 * @param asVolumes the mounted folders whose files are the first content of a volume, as the file names them
 * @param web the public ports; empty leaves them to the live deployment or the template
 */
public record ComposeOptions(Map<String, String> environment, List<Path> envFiles, List<String> profiles, boolean build,
        List<String> without, List<String> asVolumes, Optional<List<WebPort>> web) {

    /** The same options with these public ports. */
    public ComposeOptions withWeb(List<WebPort> ports) {
        return new ComposeOptions(environment, envFiles, profiles, build, without, asVolumes, Optional.of(ports));
    }
}
