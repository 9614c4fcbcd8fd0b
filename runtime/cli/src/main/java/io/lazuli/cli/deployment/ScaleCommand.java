package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "scale", description = "Changes the number of instances of roles and waits until they are ready.")
public final class ScaleCommand extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "ROLE=N", description = "New number of instances of a role.")
    private List<String> counts;

    @Option(names = "--no-wait", description = "Return when the new numbers are stored.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = InstanceWatch.TIMEOUT_HELP)
    private Integer timeoutSeconds;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        Map<String, Integer> wanted = Counts.parse(counts);
        AdminClient admin = admin();
        admin.call(DeploymentApi.SCALE, new DeploymentApi.Scale(name, new DeploymentApi.Counts(wanted)));
        Optional<CliException> failure = noWait ? Optional.empty()
                : InstanceWatch.await(admin, console(), name, timeoutSeconds, StartJudge.Policy.DEFAULT);
        if (json) {
            printJson(admin.ask(DeploymentApi.SHOW, new OfDeployment(name)));
        } else {
            console().print(PsCommand.table(InstanceWatch.instances(admin, name)));
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return 0;
    }
}
