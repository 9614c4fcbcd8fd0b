package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli diff}. */
@Command(name = "diff", description = "Shows what an update with a package would change, and what was set by hand and stays.")
public final class DiffCommand extends CloudCommand {

    private static final int MAX_ROUTES_IN_ROW = 16;
    private static final String PACKAGE = "package";
    private static final String UNBUILT = "(new build)";

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FOLDER|FILE|SAMPLE", description = "What 'lazuli deploy' takes.")
    private String source;

    @Parameters(index = "2..*", paramLabel = "COMMAND", description = "After --, the words that replace the image's command.")
    private List<String> command = List.of();

    @Mixin
    private BuildFlags buildFlags;

    @Mixin
    private ImageFlags imageFlags;

    @Mixin
    private OverrideOptions overrides;

    @Option(names = "--reveal", description = "Also show plain settings that look like secrets. The audit log records that.")
    private boolean reveal;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        try (SourceFinder finder = new SourceFinder(new SourceRequest(this, imageFlags.arguments(source, command), name,
                imageFlags, buildFlags, overrides, options().environment()), false)) {
            return switch (finder.find()) {
                case DeploySource.Packable packable -> diff(packable);
                case ImageBuild build -> {
                    noteUnknown(build.plan(), "ports and volumes");
                    yield diff(build.images());
                }
                case DeploySource.Buildable buildable -> {
                    noteUnknown(buildable.plan(), "roles");
                    yield diffWithoutPackage(overrides.read(console(), this::admin));
                }
            };
        }
    }

    private void noteUnknown(PlannedBuild plan, String parts) {
        console().note("A deploy would build " + plan.summary()
                + ". This command builds nothing, so it does not know the result's " + parts + ".");
    }

    /** A build of its own would stop that of a deploy which is under way. */
    private int diffWithoutPackage(Overrides given) {
        String live = admin().call(DeploymentApi.SHOW, new OfDeployment(name)).packageDigest();
        List<UpdateApi.Difference> differences = new ArrayList<>(compare(admin(), live, given).value().differences());
        differences.addFirst(new UpdateApi.Difference(PACKAGE, live, UNBUILT, false));
        if (json) {
            printJson(new UpdateApi.Differences(differences, List.of()));
        } else {
            print(differences);
        }
        return 0;
    }

    private int diff(DeploySource.Packable packable) {
        LocalPackage local = packable.local();
        Overrides given = overrides.read(console(), this::admin);
        packable.addTo(given);
        AdminClient admin = admin();
        admin.call(DeploymentApi.SHOW, new OfDeployment(name));
        String digest = PackageSender.send(admin, console(), local)
                .orElseThrow(() -> new CliException("the cloud's version of Lazuli knows no updates; upgrade it first"));
        SettingWarnings.print(admin, console(), () -> digest, overrides.settingKeys());
        Reply<UpdateApi.Differences> answer = compare(admin, digest, given);
        if (json) {
            printJson(answer);
        } else {
            print(answer.value().differences());
        }
        Objects.requireNonNullElse(answer.value().warnings(), List.<String>of())
                .forEach(warning -> console().note("lazuli: warning: " + warning));
        return 0;
    }

    private Reply<UpdateApi.Differences> compare(AdminClient admin, String digest, Overrides given) {
        return Lookup.ifSupported(() -> admin.ask(reveal ? ConfigApi.REVEAL_DIFF : ConfigApi.DIFF,
                new ConfigApi.Compare(name, digest, given.changeWith(List.of()), given.body()))).orElseGet(() -> {
                    Change change = given.inQuery(console());
                    console().note("lazuli: warning: the cloud's version of Lazuli masks no settings");
                    return admin.ask(UpdateApi.DIFF, new UpdateApi.Diff(name, digest, change));
                });
    }

    private void print(List<UpdateApi.Difference> differences) {
        Table table = new Table("KEY", "NOW", "AFTERWARDS");
        List<String> kept = new ArrayList<>();
        for (UpdateApi.Difference difference : differences) {
            String key = difference.key();
            if (Objects.equals(difference.before(), difference.after())) {
                kept.add(key);
            } else if (key.matches("[^.]+\\.routes")
                    && Math.max(routes(difference.before()).size(), routes(difference.after()).size()) > MAX_ROUTES_IN_ROW) {
                addRouteRows(table, key, routes(difference.before()), routes(difference.after()));
            } else {
                table.row(key, shown(key, difference.before()), shown(key, difference.after()));
            }
        }
        console().print(kept.size() == differences.size() ? "Nothing would change." : table.toString());
        if (!kept.isEmpty()) {
            console().print("Set by hand, and kept: " + String.join(", ", kept));
        }
    }

    /** One row counts the routes, and each that goes or comes has another. */
    private static void addRouteRows(Table table, String key, List<String> before, List<String> after) {
        table.row(key, before.size() + " in all", after.size() + " in all");
        before.stream().filter(route -> !after.contains(route)).forEach(route -> table.row(key, route, "-"));
        after.stream().filter(route -> !before.contains(route)).forEach(route -> table.row(key, "-", route));
    }

    private static List<String> routes(String value) {
        return value == null || value.isEmpty() ? List.of() : List.of(value.split(","));
    }

    private static String shown(String key, String value) {
        return value == null ? "-" : key.equals(PACKAGE) && !value.equals(UNBUILT) ? UpdateWatch.shortDigest(value)
                : value.replace(ImageDeployment.UNBUILT_DIGEST, UNBUILT);
    }
}
