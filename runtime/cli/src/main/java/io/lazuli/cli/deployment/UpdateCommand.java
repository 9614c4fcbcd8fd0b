package io.lazuli.cli.deployment;

import io.lazuli.cli.admin.Reply;
import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.Endpoint;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.Console;
import java.util.List;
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

    /** For {@code lazuli dev}, whose user mends a first version that fails instead of waiting for it. */
    @Option(names = "--fail-fast", hidden = true)
    private boolean failFast;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** Sends a change that can be repeated. */
    final <Q extends Record> int update(String name, Endpoint<Q, Accepted> endpoint, Q change) {
        AdminClient admin = admin();
        // Fails at once if there is no cloud.
        admin.call(UpdateApi.HISTORY, new OfDeployment(name));
        return follow(admin, name, patiently(() -> admin.call(endpoint, change)));
    }

    /** @param accepted the cloud's answer to the change */
    final int follow(AdminClient admin, String name, Accepted accepted) {
        Console told = json ? console().besideResults() : console();
        int version = accepted.version();
        String effect = accepted.effect();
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
            printJson(patiently(() -> admin.ask(DeploymentApi.SHOW, new OfDeployment(name))));
        }
        return 0;
    }

    /** Shows a deployment that has just been created. */
    final int awaitCreated(AdminClient admin, String name) {
        boolean ready = isReadyInTime(admin, name);
        console().clearProgress();
        Reply<Deployment> deployed = admin.ask(DeploymentApi.SHOW, new OfDeployment(name));
        if (json) {
            printJson(deployed);
        } else {
            List<Instance> instances = InstanceWatch.instances(admin, name);
            console().print("Deployed " + name + ".");
            if (!instances.isEmpty()) {
                console().print(PsCommand.table(instances));
            }
            if (deployed.value().roles().stream().anyMatch(role -> role.kind().equals("job"))) {
                console().print("'lazuli jobs " + name + "' lists its jobs, 'lazuli run " + name + "/ROLE' starts one.");
            }
            UpdateWatch.printUrls(console(), deployed.value());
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
