package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.History;
import io.lazuli.cli.build.BuildText;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.image.ImageText;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli history}. */
@Command(name = "history", description = "Lists the last versions of a deployment, and what became of them.")
public final class HistoryCommand extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        print(admin().ask(UpdateApi.HISTORY, new OfDeployment(name)), json, HistoryCommand::table);
        return 0;
    }

    private static String table(History history) {
        Table table = new Table("VERSION", "BY", "PACKAGE", "TIME", "OUTCOME", "NOW", "ERROR");
        for (UpdateApi.Version entry : history.versions()) {
            int version = entry.version();
            table.row(version, entry.cause(), UpdateWatch.shortDigest(entry.packageDigest()),
                    Instant.ofEpochSecond(entry.atMillis() / 1_000), entry.outcome(),
                    standing(history, version), entry.error());
        }
        List<UpdateApi.Version> withImages = history.versions().stream().filter(entry -> entry.images() != null).toList();
        Table images = new Table("VERSION", "ROLE", "IMAGE");
        withImages.forEach(entry -> entry.images().forEach((role, own) -> images.row(entry.version(), role, ImageText.of(own))));
        List<UpdateApi.Version> built = history.versions().stream().filter(entry -> entry.build() != null).toList();
        Table builds = new Table("VERSION", "BUILD", "COMMIT");
        built.forEach(entry -> builds.row(entry.version(), entry.build(), BuildText.shortCommit(entry.commit())));
        List<UpdateApi.Version> undone = history.versions().stream().filter(entry -> entry.takenBack() != null).toList();
        Table settings = new Table("VERSION", "SETTINGS TAKEN BACK");
        undone.forEach(entry -> settings.row(entry.version(), String.join(", ", entry.takenBack())));
        return table + (withImages.isEmpty() ? "" : "\n\n" + images) + (built.isEmpty() ? "" : "\n\n" + builds)
                + (undone.isEmpty() ? "" : "\n\n" + settings);
    }

    private static String standing(History history, int version) {
        UpdateApi.Progress update = history.update();
        if (update != null && update.version() == version) {
            int step = update.step() + 1;
            int steps = update.steps().size();
            String stage = update.stage();
            return step > steps || stage.equals("migrating") ? stage : stage + ", step " + step + " of " + steps;
        }
        if (history.current() == version) {
            return "live";
        }
        if (Objects.equals(history.unreleased(), version)) {
            return "kept";
        }
        return Objects.equals(history.staged(), version) ? "staged" : "";
    }
}
