package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi.EndingCommand;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Keyboard;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Destroys
@Command(name = "rm", description = "Stops and removes a deployment, with what its actors, entities and workflows have stored. "
        + "Queues, tables and blobs are kept. Volumes are kept for a week.")
public final class RemoveCommand extends CloudCommand {

    private static final int NOT_FOUND = 404;
    /** More than a role may take to stop. */
    private static final long STOP_TIMEOUT_MILLIS = 120_000;

    @Parameters(paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Option(names = "--no-wait", description = "Do not wait until its instances have stopped.")
    private boolean noWait;

    @Option(names = "--keep-state",
            description = "Keep its volumes and what its actors, entities and workflows have stored, for the next deployment "
                    + "of this name.")
    private boolean keepState;

    @Option(names = "--delete-state", description = "Also delete the events that it stored under an earlier release of Lazuli.")
    private boolean deleteState;

    @Option(names = "--purge", description = "Delete all its state, volumes and logs, and free its name for other projects. "
            + "This works on a deployment that was removed before, too.")
    private boolean purge;

    @Option(names = {"-y", "--yes"}, description = "Do not ask before state is deleted. Only a terminal is asked.")
    private boolean yes;

    @Mixin
    private LossGuard lossGuard;

    @Override
    public Integer call() {
        if (keepState && deleteState) {
            throw new CliException("give either --keep-state or --delete-state");
        }
        if (keepState && purge) {
            throw new CliException("give either --keep-state or --purge");
        }
        AdminClient admin = admin();
        if (!keepState && !yes) {
            Keyboard.find().ifPresent(keyboard -> confirm(admin, keyboard));
        }
        String disposal = purge ? "purge" : keepState ? "keep" : deleteState ? "delete-all" : "delete";
        LossGuard.Warning files = lossGuard.check(admin, EndingCommand.of(name, "rm"));
        DeploymentApi.Removal removal = admin.call(DeploymentApi.REMOVE, new DeploymentApi.Remove(name, disposal));
        files.print(console());
        long deadline = System.nanoTime() + STOP_TIMEOUT_MILLIS * 1_000_000;
        while (!noWait && isThere(admin)) {
            if (System.nanoTime() - deadline > 0) {
                throw new CliException("the instances of " + name + " are still stopping, or its state is being deleted; "
                        + "'lazuli ps " + name + "' shows them");
            }
            console().progress("stopping the instances of " + name);
            Processes.pause();
        }
        console().print("Removed " + name + "." + switch (removal.state()) {
            case "deleted" -> " What its actors, entities and workflows stored is deleted.";
            case "kept" -> " What its actors, entities and workflows stored is kept for the next deployment of this name.";
            case "adopted-kept" -> " Its events from an earlier release of Lazuli are kept; any others are deleted.";
            case "purged" -> noWait ? " Its name is free when its state and logs are deleted."
                    : " Its state and logs are deleted, and its name is free.";
            case null, default -> "";
        });
        if (removal.volumes() != null) {
            console().print(textOf(removal.volumes()));
        }
        return 0;
    }

    private String textOf(DeploymentApi.RemovedVolumes volumes) {
        String names = ": " + String.join(", ", volumes.names()) + ".";
        String wayBack = "\nTo get them back, deploy the name " + name + " again in the same project, with the same volumes.";
        return switch (volumes.fate()) {
            case "deleted" -> "Its volumes are deleted, with all their snapshots" + names;
            case "expiring" -> "Its volumes are kept for a week, and then deleted" + names + wayBack;
            default -> "Its volumes are kept until you delete them" + names + wayBack;
        };
    }

    private void confirm(AdminClient admin, Keyboard keyboard) {
        OfDeployment deployment = new OfDeployment(name);
        List<Deployment.Role> roles =
                Lookup.found(() -> admin.call(DeploymentApi.SHOW, deployment)).map(Deployment::roles).orElse(List.of());
        // A cloud of an earlier release does not tell.
        Optional<DeploymentApi.State> state = Lookup.found(() -> admin.call(DeploymentApi.STATE, deployment));
        List<String> losses = new ArrayList<>(losses(roles, state.map(DeploymentApi.State::stored)));
        state.map(DeploymentApi.State::volumes).filter(any -> purge)
                .ifPresent(volumes -> volumes.forEach(volume -> losses.add("the volume " + volume + " with its snapshots")));
        if (!losses.isEmpty() && !keyboard.confirms("This deletes for good:\n  " + String.join("\n  ", losses)
                + "\n--keep-state would keep that for the next deployment of this name.\nRemove " + name + "?")) {
            throw new CliException(name + " was not removed");
        }
    }

    /** Entities and workflows count even if they have stored nothing yet, because they may at any moment. */
    static List<String> losses(List<Deployment.Role> roles, Optional<Boolean> stored) {
        List<String> losses = new ArrayList<>();
        for (Deployment.Role role : roles) {
            String of = " of the role '" + role.name() + "'";
            if (role.kind().equals("entity")) {
                losses.add("the state and the reminders of all entities" + of);
            } else if (role.kind().equals("workflow")) {
                losses.add("all workflows" + of + ", also those that run");
            } else if (role.kind().equals("actor") && stored.orElse(true)) {
                losses.add("the stored events of the actors" + of);
            }
        }
        if (losses.isEmpty() && stored.orElse(false)) {
            losses.add("what actors, entities and workflows have stored under this name");
        }
        // A role of any kind may use the hub through an SDK.
        if (!losses.isEmpty() && stored.orElse(true)) {
            losses.add("any workflows and durable entities in the deployment's hub");
        }
        return losses;
    }

    private boolean isThere(AdminClient admin) {
        // A purge ends the grants on the deployment, which may be the caller's only ones.
        return Lookup.unless(e -> e.status() == NOT_FOUND || (purge && e.status() == HttpURLConnection.HTTP_FORBIDDEN),
                () -> admin.call(DeploymentApi.SHOW, new OfDeployment(name))).isPresent();
    }
}
