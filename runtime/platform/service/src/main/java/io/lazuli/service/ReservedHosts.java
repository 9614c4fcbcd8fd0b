package io.lazuli.service;

import io.lazuli.kernel.ports.StandardPorts;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * All host names of the cloud itself. With standard ports they include those of storage, which cannot be listed.
 *
 * @param listed the {@link CloudNames}
 */
public record ReservedHosts(Set<String> listed, Optional<StandardPorts> standardPorts) {

    public static ReservedHosts of(ActorSystem<?> system) {
        return new ReservedHosts(CloudNames.of(system), StandardPorts.of(system.settings().config()));
    }

    /** The host must be in lower case. */
    public boolean contains(String host) {
        return listed.contains(host) || standardPorts
                .filter(ports -> ports.ownerOf(host).isPresent() || ports.edgeHost().equals(Optional.of(host))).isPresent();
    }
}
