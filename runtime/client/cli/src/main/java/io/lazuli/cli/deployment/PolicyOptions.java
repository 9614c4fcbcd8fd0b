package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.UUID;
import picocli.CommandLine.Option;

/** The options that say how careful an update is. */
final class PolicyOptions {

    static final String MIN_READY = "--min-ready";

    @Option(names = "--pause-after", paramLabel = "N",
            description = "Pause the update after N of the 5 update domains, until 'lazuli resume'.")
    private Integer pauseAfter;

    @Option(names = MIN_READY, paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = "How long a new instance has to stay Ready before the update goes on (default: 2).")
    private Integer minReadySeconds;

    @Option(names = "--health-timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = "How long a new instance may take to become Ready (default: its start-timeout).")
    private Integer healthTimeoutSeconds;

    /** With a request id, so that the request can be repeated. */
    Change addTo(Change change) {
        return new Change(UUID.randomUUID().toString(), change.counts(), change.settings(), change.routes(), change.memory(),
                pauseAfter, minReadySeconds, healthTimeoutSeconds, change.unset(), change.reset());
    }
}
