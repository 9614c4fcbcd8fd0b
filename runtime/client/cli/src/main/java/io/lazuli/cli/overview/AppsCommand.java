package io.lazuli.cli.overview;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli apps}. */
@Command(name = "apps", description = {
    "Lists deployments with state, address and last change.",
    "A change is a new version, as 'lazuli history' lists them."})
public final class AppsCommand extends CloudCommand {

    private static final int MAX_TROUBLES_SHOWN = 5;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** @param lastChange its newest version; null if that cannot be read */
    record App(String name, String project, DeploymentState state, int ready, int instances, List<String> urls,
            Integer stagedVersion, UpdateApi.Version lastChange) {}

    /**
     * @param justCrashed instances that are Ready again after a recent crash, and so in none of the troubles
     * @param unchecked a sentence for each part that could not be read
     */
    record Listing(List<App> apps, List<Reply<Trouble>> troubles, List<Instance> justCrashed, List<String> unchecked) {}

    @Override
    public Integer call() {
        AdminClient admin = admin();
        List<Deployment> deployments = admin.call(DeploymentApi.LIST).deployments();
        if (deployments.isEmpty() && admin.mayBeInOtherProject()) {
            options().project().ifPresent(project -> DeploymentLookup.requireProject(adminOfCloud(), project));
        }
        Listing listing = deployments.isEmpty() ? new Listing(List.of(), List.of(), List.of(), List.of())
                : read(new PartialReader(admin), deployments);
        if (json) {
            printJson(listing);
        } else if (deployments.isEmpty()) {
            console().print("There are no deployments" + options().project().map(project -> " in " + project).orElse("")
                    + ". 'lazuli deploy FOLDER' makes one, and 'lazuli deploy guestbook' deploys a sample.");
        } else {
            console().print(table(listing.apps(), deployments.stream().anyMatch(one -> one.project() != null)));
            printRemarks(listing);
        }
        return 0;
    }

    private static Listing read(PartialReader reader, List<Deployment> deployments) {
        Optional<List<Instance>> instances = reader.read(
                "instances", DeploymentApi.INSTANCES, DeploymentApi.ListInstances.of(null)).map(all -> all.value().instances());
        long nowMillis = System.currentTimeMillis();
        List<App> apps = new ArrayList<>();
        for (Deployment one : deployments.stream().sorted(Comparator.comparing(Deployment::name)).toList()) {
            Optional<UpdateApi.History> history = one.removing() ? Optional.empty()
                    : reader.read("versions", UpdateApi.HISTORY, new OfDeployment(one.name())).map(Reply::value);
            DeploymentState state = DeploymentState.of(one, history,
                    instances.map(all -> all.stream().filter(instance -> instance.deployment().equals(one.name())).toList()),
                    nowMillis);
            apps.add(new App(one.name(), one.projectOrDefault(), state,
                    one.roles().stream().mapToInt(Deployment.Role::ready).sum(),
                    one.roles().stream().mapToInt(Deployment.Role::instances).sum(), Addresses.all(one),
                    history.map(UpdateApi.History::staged).orElse(null), history.flatMap(VersionText::newest).orElse(null)));
        }
        List<Reply<Trouble>> troubles = reader.readTroubles(null);
        List<Instance> justCrashed = instances.orElse(List.of()).stream()
                .filter(instance -> DeploymentState.hasJustCrashed(instance, nowMillis)).toList();
        return new Listing(apps, troubles, justCrashed, reader.unchecked());
    }

    private static String table(List<App> apps, boolean withProjects) {
        long nowMillis = System.currentTimeMillis();
        Table table = new Table(cells(withProjects, "NAME", "PROJECT", "STATE", "READY", "ADDRESS", "LAST CHANGE"));
        for (App app : apps) {
            List<String> urls = app.urls();
            table.row((Object[]) cells(withProjects, app.name(), app.project(), app.state().word(),
                    app.ready() + "/" + app.instances(),
                    urls.isEmpty() ? "-" : urls.getFirst() + (urls.size() == 1 ? "" : " +" + (urls.size() - 1)),
                    app.lastChange() == null ? "-" : VersionText.change(app.lastChange(), nowMillis)));
        }
        return table.toString();
    }

    /** The project is the second cell. */
    private static String[] cells(boolean withProject, String... all) {
        List<String> cells = new ArrayList<>(List.of(all));
        if (!withProject) {
            cells.remove(1);
        }
        return cells.toArray(String[]::new);
    }

    private void printRemarks(Listing listing) {
        record Remark(String problem, String deployment) {}

        long nowMillis = System.currentTimeMillis();
        List<Remark> remarks = Stream.concat(
                Reply.values(listing.troubles()).stream().map(one -> new Remark(one.problem(), one.deployment())),
                listing.justCrashed().stream().map(one -> new Remark(InfoTroubles.stateOf(one, nowMillis), one.deployment())))
                .toList();
        if (!remarks.isEmpty()) {
            console().print("");
            remarks.stream().limit(MAX_TROUBLES_SHOWN)
                    .forEach(remark -> console().print("Trouble: " + Words.oneLine(remark.problem())));
            List<String> commands = remarks.stream().limit(MAX_TROUBLES_SHOWN)
                    .map(remark -> remark.deployment() == null ? "'lazuli status'" : "'lazuli info " + remark.deployment() + "'")
                    .distinct().toList();
            console().print((remarks.size() > MAX_TROUBLES_SHOWN ? "There are " + remarks.size() + " in all. " : "")
                    + String.join(" and ", commands) + (commands.size() == 1 ? " tells why." : " tell why."));
        }
        listing.unchecked().forEach(part -> console().note("lazuli: warning: " + part));
    }
}
