package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Endpoint;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.ScalingApi.Scaling;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that changes the version of a deployment, and follows the update. The update does not depend on it. */
abstract class UpdateCommand extends CloudCommand {

    @Option(names = "--no-wait", description = "Return when the change is stored, before its instances are ready.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = "How long to wait at most (default: until the outcome is known). An update goes on afterwards.")
    private Integer timeoutSeconds;

    /** For {@code lazuli dev}, whose user mends a first version that fails instead of waiting for it. */
    @Option(names = "--fail-fast", hidden = true)
    private boolean failFast;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Spec
    private CommandSpec spec;

    /** What the cloud has warned of when it took the change; null if there is nothing. */
    private List<String> warnings;
    /** The deployment before the change; empty if it is new or was not read. */
    private Optional<Deployment> before = Optional.empty();

    final boolean printsJson() {
        return json;
    }

    /** For what people are told, also beside JSON. */
    final Console told() {
        return json ? console().besideResults() : console();
    }

    /** To be called before the change is sent, so that its summary tells only what is new. */
    final void readBefore(AdminClient admin, String name) {
        before = noWait ? Optional.empty() : DeploymentLookup.tryToFind(admin, name);
    }

    /** Sends a change that can be repeated. */
    final <Q extends Record> int update(String name, Endpoint<Q, Accepted> endpoint, Q change) {
        return update(name, endpoint, change, () -> { });
    }

    /** @param check runs when the deployment is known to exist, and may end the command */
    final <Q extends Record> int update(String name, Endpoint<Q, Accepted> endpoint, Q change, Runnable check) {
        AdminClient admin = admin();
        // Fails at once if there is no cloud.
        admin.call(UpdateApi.HISTORY, new OfDeployment(name));
        check.run();
        readBefore(admin, name);
        Accepted accepted = patiently(() -> admin.call(endpoint, change));
        SettingWarnings.print(console(), accepted);
        return follow(admin, name, accepted);
    }

    /** @param accepted the cloud's answer to the change */
    final int follow(AdminClient admin, String name, Accepted accepted) {
        warnings = accepted.warnings();
        Console told = told();
        int version = accepted.version();
        String effect = accepted.effect();
        if (effect.equals("unchanged")) {
            told.print("Nothing changes: " + name + " runs this already, as version " + version + ".");
            Optional<CliException> failure = awaitInstances(admin, name);
            if (failure.isPresent()) {
                throw failure.get();
            }
        } else if (noWait) {
            told.print(textOfAccepted(name, version));
        } else {
            new UpdateWatch(admin, told, name, version).comparingWith(before)
                    .follow(effect.equals("cancelling"), Optional.ofNullable(timeoutSeconds));
        }
        succeed(admin, name);
        return 0;
    }

    /** What a command does when its change has succeeded. Returns further fields for the JSON of the deployment. */
    Map<String, JsonNode> conclude(Console told) {
        return Map.of();
    }

    private void succeed(AdminClient admin, String name) {
        if (json) {
            ObjectNode shown = patiently(() -> admin.ask(DeploymentApi.SHOW, new OfDeployment(name))).json().deepCopy();
            if (warnings != null) {
                warnings.forEach(shown.putArray("warnings")::add);
            }
            printJson(shown.setAll(conclude(console().besideResults())));
        } else {
            conclude(console());
        }
    }

    static String textOfAccepted(String name, int version) {
        return "Accepted. 'lazuli history " + name + "' shows how far version " + version + " is.";
    }

    /** Shows a deployment that has just been created. */
    final int awaitCreated(AdminClient admin, String name) {
        Optional<CliException> failure = awaitInstances(admin, name);
        console().clearProgress();
        if (failFast && failure.isPresent()) {
            throw failure.get();
        }
        if (failure.isPresent()) {
            if (json) {
                printJson(admin.ask(DeploymentApi.SHOW, new OfDeployment(name)));
            } else {
                console().print(name + " is not ready. The cloud keeps trying until you deploy it again or remove it.");
            }
            throw failure.get();
        }
        if (!json) {
            Deployment deployed = admin.call(DeploymentApi.SHOW, new OfDeployment(name));
            List<Instance> instances = InstanceWatch.instances(admin, name);
            console().print("Deployed " + name + ".");
            if (!instances.isEmpty()) {
                console().print(PsCommand.table(instances));
            }
            // The cloud has warned of a count that pauses a rule.
            ScalingText.of(deployed, role -> !ScalingText.is(role, Scaling.PAUSED)).forEach(console()::print);
            if (deployed.roles().stream().anyMatch(role -> role.kind().equals("job"))) {
                console().print("'lazuli jobs " + name + "' lists its jobs, 'lazuli run " + name + "/ROLE' starts one.");
            }
            VolumesText.news(Optional.empty(), deployed).forEach(console()::print);
            UpdateWatch.printUrls(console(), deployed);
        }
        succeed(admin, name);
        return 0;
    }

    private Optional<CliException> awaitInstances(AdminClient admin, String name) {
        Integer minReadySeconds = spec.commandLine().getParseResult().matchedOptionValue(PolicyOptions.MIN_READY, null);
        return noWait ? Optional.empty() : InstanceWatch.await(admin, console(), name, timeoutSeconds,
                new StartJudge.Policy(minReadySeconds == null ? null : minReadySeconds * 1_000L, failFast));
    }
}
