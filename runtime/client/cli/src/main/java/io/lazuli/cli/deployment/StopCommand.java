package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi.EndingCommand;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli stop}. */
@Destroys
@Command(name = "stop", description = {
    "Stops the instances, schedules and scheduled runs of deployments. Counts, settings, routes and state stay.",
    "'set', 'deploy' and 'run' still work."})
public final class StopCommand extends CloudCommand {

    /** More than a role may take to stop. */
    private static final int STOP_TIMEOUT_SECONDS = 120;

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "A deployment.")
    private List<String> names;

    @Option(names = "--no-wait", description = "Do not wait until the instances have stopped.")
    private boolean noWait;

    @Mixin
    private LossGuard lossGuard;

    @Override
    public Integer call() {
        AdminClient admin = admin();
        names.forEach(name -> admin.call(DeploymentApi.SHOW, new OfDeployment(name)));
        // A refusal comes before any deployment stops.
        names.stream().map(name -> lossGuard.check(admin, EndingCommand.of(name, "stop"))).toList()
                .forEach(losses -> losses.print(console()));
        names.forEach(name -> admin.call(DeploymentApi.STOP, new OfDeployment(name)));
        for (String name : names) {
            if (!noWait && InstanceWatch.await(admin, console(), name, STOP_TIMEOUT_SECONDS, StartJudge.Policy.DEFAULT)
                    .isPresent()) {
                throw new CliException("the instances of " + name + " are still stopping; 'lazuli ps " + name + "' shows them");
            }
            console().print(StartCommand.textOfStopped(admin.call(DeploymentApi.SHOW, new OfDeployment(name))));
        }
        return 0;
    }
}
