package io.lazuli.cli.deployment;

import io.lazuli.cli.command.Query;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli rollback}. */
@Command(name = "rollback", description = "Cancels the update under way, or returns to the version before the current one.")
public final class RollbackCommand extends UpdateCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Option(names = "--to", paramLabel = "VERSION", description = "Another version that 'lazuli history' lists.")
    private Integer version;

    @Mixin
    private PolicyOptions policy;

    @Override
    public Integer call() {
        return update(name, "/rollback" + policy.addTo(new Query().add("version", version)));
    }
}
