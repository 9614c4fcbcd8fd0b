package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.ConfigApi.EndingCommand;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.command.Destroys;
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

    @Option(names = "--weaken-sign-in", description = "Take that version's sign-in also where it lets more people in.")
    private Boolean weakenSignIn;

    @Destroys
    @Option(names = "--with-data",
            description = "Also return its volumes to the state in which that version left them. A snapshot is taken first.")
    private Boolean withData;

    @Mixin
    private PolicyOptions policy;

    @Mixin
    private LossGuard lossGuard;

    @Override
    public Integer call() {
        if (withData != null) {
            KeyOptions.requireVolumes(admin());
        }
        UpdateApi.RollBack request = new UpdateApi.RollBack(name, version, policy.addTo(Change.NONE), weakenSignIn, withData);
        int status = update(name, UpdateApi.ROLL_BACK, request,
                () -> lossGuard.check(admin(), EndingCommand.rollBack(request)).print(console()));
        patiently(() -> ConfigCommand.secretsOf(admin(), name)).stream().filter(secret -> secret.version() < secret.newest())
                .forEach(secret -> console().note("lazuli: " + name + " has version " + secret.version() + " of the secret '"
                        + secret.name() + "', not the newest; 'lazuli set " + name + " --secret KEY=" + secret.name()
                        + "' takes that"));
        return status;
    }
}
