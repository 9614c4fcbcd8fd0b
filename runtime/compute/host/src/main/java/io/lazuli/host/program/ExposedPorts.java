package io.lazuli.host.program;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the programs that other machines can reach although they were told to listen on loopback. */
public final class ExposedPorts {

    private ExposedPorts() {}

    /** Those of the ports on which something listens beyond loopback. None on a system without {@code /proc}. Blocks. */
    public static Set<Integer> among(Set<Integer> ports) throws IOException {
        return !Files.exists(ProcFiles.TCP) ? Set.of() : ProcFiles.listeners().stream()
                .filter(listener -> ports.contains(listener.port()) && !listener.address().isLoopbackAddress())
                .map(ProcFiles.Listener::port).collect(Collectors.toSet());
    }
}
