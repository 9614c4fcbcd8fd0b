package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi.EndingCommand;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.command.Destroys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli swap}. */
@Command(name = "swap", description = "Exchanges the staged and the live version of a deployment.")
public final class SwapCommand extends UpdateCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Destroys
    @Option(names = "--discard", description = "Stop the staged version instead.")
    private boolean discard;

    @Option(names = "--weaken-sign-in", description = "Take that version's sign-in also where it lets more people in.")
    private Boolean weakenSignIn;

    @Mixin
    private PolicyOptions policy;

    @Mixin
    private LossGuard lossGuard;

    @Override
    public Integer call() {
        if (discard) {
            LossGuard.Warning losses = lossGuard.check(admin(), EndingCommand.of(name, "discard"));
            admin().call(UpdateApi.DISCARD_STAGED, new OfDeployment(name));
            losses.print(console());
            console().note(name + " has no staged version any more.");
            return 0;
        }
        UpdateApi.Swap request = new UpdateApi.Swap(name, policy.addTo(Change.NONE), weakenSignIn);
        return update(name, UpdateApi.SWAP, request,
                () -> lossGuard.check(admin(), EndingCommand.swap(request)).print(console()));
    }
}
