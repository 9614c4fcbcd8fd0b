package io.lazuli.cli.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What runs the node of this machine. Starts and stops can be repeated. */
sealed interface NodeService permits SystemdService, DetachedService {

    int SHOWN_LINES = 8;

    static NodeService of(NodeLayout layout) {
        return layout.system() && Files.isDirectory(Path.of("/run/systemd/system")) ? new SystemdService()
                : new DetachedService(layout);
    }

    void start() throws IOException;

    /** What a person types into a shell to start the node. */
    String startCommand();

    /** The last lines that the node has printed, if it has ended since {@link #start}. */
    Optional<String> failure() throws IOException;

    /** Returns when the node has ended. It does not start again by itself. */
    void stop() throws IOException;

    /** How the node keeps running, for people. */
    String advice();
}
