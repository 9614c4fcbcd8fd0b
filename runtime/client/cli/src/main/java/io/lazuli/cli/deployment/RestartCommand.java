package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.ConfigApi.EndingCommand;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.instance.InstanceAddress;
import io.lazuli.cli.terminal.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli restart}. */
@Command(name = "restart", description = {
    "Replaces the instances of a deployment or a role step by step, as an update does.",
    "A single instance is stopped at once and started again, and the command does not wait for it."})
public final class RestartCommand extends UpdateCommand {

    @Parameters(paramLabel = InstanceAddress.LABEL, description = "A deployment, a role, or an instance as 'lazuli ps' shows it.")
    private String name;

    @Option(names = "--roll-secret",
            description = "Give the deployment a new secret in LAZULI_ROLES_URL. The old one ends when the restart has.")
    private boolean rollsSecret;

    @Mixin
    private PolicyOptions policy;

    @Mixin
    private LossGuard lossGuard;

    @Override
    public Integer call() {
        InstanceAddress address = InstanceAddress.parse(name);
        if (rollsSecret && !name.equals(address.deployment())) {
            throw new CliException("the secret belongs to the whole deployment; name only " + address.deployment());
        }
        LossGuard.Warning losses =
                lossGuard.check(admin(), EndingCommand.restart(address.deployment(), address.role(), address.index()));
        if (rollsSecret) {
            return rollSecret(address, losses);
        }
        if (address.index() != null) {
            admin().call(DeploymentApi.RESTART,
                    new DeploymentApi.OfInstance(address.deployment(), address.role(), address.index()));
            losses.print(console());
            console().print("Restarting " + name + ".");
            return 0;
        }
        return restart(address, losses);
    }

    private int rollSecret(InstanceAddress address, LossGuard.Warning losses) {
        OfDeployment deployment = new OfDeployment(name);
        patiently(() -> admin().call(IssuerApi.ROLL_ROLE_SECRET, deployment));
        int versionBefore = admin().call(UpdateApi.HISTORY, deployment).versions().getLast().version();
        int status = restart(address, losses);
        UpdateApi.History history = patiently(() -> admin().call(UpdateApi.HISTORY, deployment));
        if (status != 0 || history.update() != null || history.current() <= versionBefore) {
            throw new CliException("the old secret still counts, because the restart has not ended well;"
                    + " run the command again, and let it wait");
        }
        patiently(() -> admin().call(IssuerApi.END_FORMER_ROLE_SECRETS, deployment));
        console().note("The old secret has ended.");
        return 0;
    }

    private int restart(InstanceAddress address, LossGuard.Warning losses) {
        Change change = policy.addTo(Change.NONE);
        try {
            return update(address.deployment(), DeploymentApi.RESTART_ROLES, new DeploymentApi.RestartRoles(
                    address.deployment(), address.role(), change.requestId(), change.pauseAfter(), change.minReadySeconds(),
                    change.healthTimeoutSeconds()), () -> losses.print(console()));
        } catch (AdminException e) {
            throw !e.isUnknownRoute() ? e : new CliException(
                    "the cloud's version of Lazuli restarts only single instances; name one as NAME/ROLE/INDEX, or upgrade it");
        }
    }
}
