package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.instance.InstanceAddress;
import io.lazuli.cli.terminal.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lazuli restart}. */
@Command(name = "restart", description = {
    "Replaces the instances of a deployment or a role step by step, as an update does.",
    "A single instance is stopped at once and started again, and the command does not wait for it."})
public final class RestartCommand extends UpdateCommand {

    @Parameters(paramLabel = InstanceAddress.LABEL, description = "A deployment, a role, or an instance as 'lazuli ps' shows it.")
    private String name;

    @Mixin
    private PolicyOptions policy;

    @Override
    public Integer call() {
        InstanceAddress address = InstanceAddress.parse(name);
        if (address.index() != null) {
            admin().call(DeploymentApi.RESTART,
                    new DeploymentApi.OfInstance(address.deployment(), address.role(), address.index()));
            console().print("Restarting " + name + ".");
            return 0;
        }
        Change change = policy.addTo(Change.NONE);
        try {
            return update(address.deployment(), DeploymentApi.RESTART_ROLES, new DeploymentApi.RestartRoles(
                    address.deployment(), address.role(), change.requestId(), change.pauseAfter(), change.minReadySeconds(),
                    change.healthTimeoutSeconds()));
        } catch (AdminException e) {
            throw !e.code().equals("NotFound") ? e : new CliException(
                    "the cloud's version of Lazuli restarts only single instances; name one as NAME/ROLE/INDEX, or upgrade it");
        }
    }
}
