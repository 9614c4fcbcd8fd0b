package io.lazuli.cli.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli start}. */
@Command(name = "start", description = "Starts deployments that were restored or stopped, and their schedules.")
public final class StartCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "A deployment.")
    private List<String> names;

    @Option(names = "--no-wait", description = "Do not wait until the instances are ready.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "How long to wait for each (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds = 300;

    /** All are started before any is waited for, because one may need another. */
    @Override
    public Integer call() {
        AdminClient admin = admin();
        names.forEach(name -> admin.get(deploymentPath(name)));
        for (String name : names) {
            admin.post(deploymentPath(name) + "/start", Map.of());
            console().print("Started " + name + ".");
        }
        for (String name : noWait ? List.<String>of() : names) {
            if (!InstanceWatch.awaitReady(admin, console(), name, timeoutSeconds * 1000L)) {
                throw InstanceWatch.notReady(name, timeoutSeconds);
            }
            UpdateWatch.printUrls(console(), admin.get(deploymentPath(name)).path("roles"));
        }
        return 0;
    }

    /** What to tell of a stopped deployment, as the management API shows it. */
    static String textOfStopped(JsonNode deployment) {
        String name = deployment.path("name").asText();
        StringBuilder missing = new StringBuilder();
        deployment.path("missingSettings").forEach(key -> missing.append(' ').append(key.asText()).append("=VALUE"));
        String first = missing.isEmpty() ? ". " : " and lacks secret settings. After 'lazuli set " + name + missing + "', ";
        return name + " is stopped" + first + "'lazuli start " + name + "' starts it.";
    }
}
