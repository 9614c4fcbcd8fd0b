package io.lazuli.cli.overview;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.command.CloudCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli info}. */
@Command(name = "info", description = {
    "Shows one deployment on a screen, with its troubles.",
    "That is its state, version and commit, roles, addresses, volumes, databases and jobs."})
public final class InfoCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        AdminClient admin = admin();
        long nowMillis = System.currentTimeMillis();
        DeploymentInfo info = DeploymentInfo.read(new PartialReader(admin), DeploymentLookup.require(admin, name), nowMillis);
        if (json) {
            printJson(info);
        } else {
            console().print(InfoText.of(info, nowMillis));
        }
        return 0;
    }
}
