package io.lazuli.cli.team;

import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Option;

/** A command on projects, tokens or grants. */
abstract class TeamCall extends CloudCommand {

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    abstract void run();

    @Override
    public final Integer call() {
        try {
            run();
            return 0;
        } catch (AdminException e) {
            if (e.code().equals("NotFound")) {
                throw new CliException("the node that has answered knows no projects and tokens; upgrade all nodes first");
            }
            throw e;
        }
    }

    /** On standard error, with {@code --json} too. */
    final void warn(List<String> warnings) {
        warnings.forEach(warning -> console().note("lazuli: warning: " + warning));
    }

    /** In UTC, to the second. */
    static Instant time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS);
    }
}
