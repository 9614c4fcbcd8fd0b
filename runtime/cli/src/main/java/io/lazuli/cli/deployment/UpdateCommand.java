package io.lazuli.cli.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.Console;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A command that changes the version of a deployment, and follows the update. The update does not depend on it. */
abstract class UpdateCommand extends CloudCommand {

    private static final int DEFAULT_TIMEOUT_SECONDS = 90;

    @Option(names = "--no-wait", description = "Return when the change is stored, before its instances are ready.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "How long to wait (default: until the end of an update, "
            + DEFAULT_TIMEOUT_SECONDS + " for a first deploy). An update goes on afterwards.")
    private Integer timeoutSeconds;

    /** For {@link DevCommand}, whose user mends a first version that fails instead of waiting for it. */
    @Option(names = "--fail-fast", hidden = true)
    private boolean failFast;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** @param action below the deployment's path, with its query */
    final int update(String name, String action) {
        AdminClient admin = admin();
        // Fails at once if there is no cloud.
        admin.get(deploymentPath(name) + "/history");
        return follow(admin, name, UpdateWatch.patiently(() -> admin.post(deploymentPath(name) + action, Map.of())));
    }

    /** @param accepted the cloud's answer to the change */
    final int follow(AdminClient admin, String name, JsonNode accepted) {
        Console told = json ? console().besideResults() : console();
        int version = accepted.path("version").asInt();
        String effect = accepted.path("effect").asText();
        if (effect.equals("unchanged")) {
            told.print("Nothing changes: " + name + " runs this already, as version " + version + ".");
            if (!isReadyInTime(admin, name)) {
                throw InstanceWatch.notReady(name, readySeconds());
            }
        } else if (noWait) {
            told.print("Accepted. 'lazuli history " + name + "' shows how far version " + version + " is.");
        } else {
            new UpdateWatch(admin, told, name, version).follow(effect.equals("cancelling"), Optional.ofNullable(timeoutSeconds));
        }
        if (json) {
            printJson(UpdateWatch.patiently(() -> admin.get(deploymentPath(name))));
        }
        return 0;
    }

    /** Shows a deployment that has just been created. */
    final int awaitCreated(AdminClient admin, String name) {
        boolean ready = isReadyInTime(admin, name);
        console().clearProgress();
        JsonNode deployed = admin.get(deploymentPath(name));
        if (json) {
            printJson(deployed);
        } else {
            JsonNode instances = admin.get("/instances?deployment=" + AdminClient.encode(name));
            console().print("Deployed " + name + ".");
            if (!instances.path("instances").isEmpty()) {
                console().print(PsCommand.table(instances, System.currentTimeMillis()).toString());
            }
            if (deployed.path("roles").findValuesAsText("kind").contains("job")) {
                console().print("'lazuli jobs " + name + "' lists its jobs, 'lazuli run " + name + "/ROLE' starts one.");
            }
            UpdateWatch.printUrls(console(), deployed.path("roles"));
        }
        if (!ready) {
            throw InstanceWatch.notReady(name, readySeconds());
        }
        return 0;
    }

    private boolean isReadyInTime(AdminClient admin, String name) {
        return noWait || InstanceWatch.awaitReady(admin, console(), name, readySeconds() * 1000L, failFast);
    }

    private int readySeconds() {
        return Objects.requireNonNullElse(timeoutSeconds, DEFAULT_TIMEOUT_SECONDS);
    }
}
