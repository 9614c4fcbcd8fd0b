package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli start}. */
@Command(name = "start", description = {
    "Starts deployments that were restored or stopped, and their schedules.",
    "Missed runs are not caught up. Reminders that are due fire."})
public final class StartCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "A deployment.")
    private List<String> names;

    @Option(names = "--no-wait", description = "Do not wait until the instances are ready.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = InstanceWatch.TIMEOUT_HELP)
    private Integer timeoutSeconds;

    /** All are started before any is waited for, because one may need another. */
    @Override
    public Integer call() {
        AdminClient admin = admin();
        names.forEach(name -> admin.call(DeploymentApi.SHOW, new OfDeployment(name)));
        for (String name : names) {
            admin.call(DeploymentApi.START, new OfDeployment(name));
            console().print("Started " + name + ".");
        }
        for (String name : noWait ? List.<String>of() : names) {
            Optional<CliException> failure =
                    InstanceWatch.await(admin, console(), name, timeoutSeconds, StartJudge.Policy.DEFAULT);
            if (failure.isPresent()) {
                throw failure.get();
            }
            Deployment started = admin.call(DeploymentApi.SHOW, new OfDeployment(name));
            ScalingText.of(started).forEach(console()::print);
            UpdateWatch.printUrls(console(), started);
        }
        return 0;
    }

    /** What to tell of a stopped deployment, as the management API shows it. */
    public static String textOfStopped(Deployment deployment) {
        String name = deployment.name();
        StringBuilder missing = new StringBuilder();
        if (deployment.missingSettings() != null) {
            deployment.missingSettings().forEach(key -> missing.append(' ').append(key).append("=VALUE"));
        }
        String first = missing.isEmpty() ? ". " : " and lacks secret settings. After 'lazuli set " + name + missing + "', ";
        return name + " is stopped" + first + "'lazuli start " + name + "' starts it.";
    }
}
