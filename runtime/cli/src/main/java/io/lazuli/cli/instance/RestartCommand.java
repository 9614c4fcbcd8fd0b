package io.lazuli.cli.instance;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.cli.command.CloudCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "restart", description = "Stops one instance and starts it again.")
public final class RestartCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME/ROLE/INDEX", description = "The instance, as 'lazuli ps' shows it.")
    private String instance;

    @Override
    public Integer call() {
        InstanceAddress address = InstanceAddress.parse(instance);
        admin().call(DeploymentApi.RESTART, new DeploymentApi.OfInstance(address.deployment(), address.role(), address.index()));
        console().print("Restarting " + instance + ".");
        return 0;
    }
}
