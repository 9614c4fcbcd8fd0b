package io.lazuli.cli.distribution;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Only for the help: the launcher builds, because this program may be what is built. */
@Command(name = "build", description = {"Builds Lazuli again from its sources, or only the sample team-site.",
    "A checkout also builds that sample at its first deploy, and at the first one after a build."})
public final class BuildCommand extends CloudCommand {

    @Parameters(paramLabel = "team-site", arity = "0..1", description = "Build only this sample.")
    String sample;

    @Override
    public Integer call() {
        throw new CliException("'build' must be the first word: lazuli build");
    }
}
