package io.lazuli.cli.deployment;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.Query;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli set}. */
@Command(name = "set", description = {
    "Changes settings, memory or routes of a deployment by a rolling update.",
    "KEY is memory (512M), routes (HOST/PREFIX,...), instances, or the name of a setting (also as settings.KEY)."})
public final class SetCommand extends UpdateCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Parameters(index = "1..*", paramLabel = "ROLE.KEY=VALUE", description = "A new value. It outlives later updates.")
    private List<String> assignments = List.of();

    @Option(names = "--unset", paramLabel = "ROLE.KEY", description = "Return to the package's value; may be repeated.")
    private List<String> unset = List.of();

    @Mixin
    private PolicyOptions policy;

    @Override
    public Integer call() {
        if (assignments.isEmpty() && unset.isEmpty()) {
            throw new CliException("nothing is to be set: write ROLE.KEY=VALUE or --unset ROLE.KEY");
        }
        Query query = new Query();
        assignments.forEach(assignment -> OverrideOptions.addAssignment(query, assignment));
        unset.forEach(key -> OverrideOptions.addUnset(query, key));
        AdminClient admin = admin();
        SettingWarnings.print(admin, console(), () -> admin.get(deploymentPath(name)).path("packageDigest").asText(),
                OverrideOptions.settingKeys(assignments));
        return update(name, "/set" + policy.addTo(query));
    }
}
