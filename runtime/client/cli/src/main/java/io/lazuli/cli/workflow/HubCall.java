package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.HubApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.TimeText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A command on the hub that its options choose. */
abstract class HubCall extends AccountCall {

    @Option(names = "--hub", paramLabel = "HUB", description = "The hub (default: " + HubApi.DEFAULT_HUB + ").")
    private String givenHub;

    @Option(names = "--deployment", paramLabel = "NAME", description = "The hub of this deployment.")
    private String deployment;

    @Override
    final AdminClient inProjectOfHub() {
        return chosenHub().isEmpty() ? cloud() : inProjectOf(deployment);
    }

    final String hub() {
        return chosenHub().orElse(HubApi.DEFAULT_HUB);
    }

    final Optional<String> chosenHub() {
        if (deployment != null && (givenHub != null || givenAccount != null)) {
            throw new CliException("--deployment cannot be given with --hub or --account");
        }
        return Optional.ofNullable(deployment == null ? givenHub : HubApi.OF_DEPLOYMENT + deployment).map(HubCall::checked);
    }

    /** The time of {@code --at}; null for null. */
    static Long dueMillis(String at) {
        return at == null ? null : DurationText.parse(at).map(Instant.now()::plus)
                .orElseGet(() -> TimeText.earliestOf("--at", at, ZoneId.systemDefault())).toEpochMilli();
    }

    /**
     * For the commands on workflows.
     *
     * @param id null if none is given
     * @param instead the command of {@code workflow entity} that the user may have meant
     */
    static void refuseEntityId(String id, String instead) {
        if (id != null && id.startsWith("@")) {
            throw new CliException(
                    "an id with @ in front names a durable entity, not a workflow; try 'lazuli workflow entity " + instead + "'");
        }
    }

    /** Some texts would change the path of the request. The node checks the rest. */
    static String checked(String hub) {
        if (hub.isEmpty() || hub.startsWith(".")) {
            throw new CliException("the name of a hub has 3 to 45 letters and digits, unlike '" + hub + "'");
        }
        return hub;
    }
}
