package io.lazuli.cli.overview;

import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.JobApi;
import io.lazuli.api.fabric.UpdateApi.History;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.deployment.PortsText;
import io.lazuli.cli.deployment.StartCommand;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.image.ImageText;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Table;
import io.lazuli.cli.traffic.TrafficText;
import io.lazuli.cli.volume.VolumeText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The screen of {@code lazuli info}. A section without entries is left out, and a long one is cut. Pure. */
final class InfoText {

    private static final int MAX_ENTRIES = 6;
    private static final int MAX_TROUBLES = 4;
    private static final String UNKNOWN = "state unknown";

    private final DeploymentInfo info;
    private final Deployment deployment;
    private final String name;
    private final long nowMillis;
    private final Table table;

    private InfoText(DeploymentInfo info, long nowMillis) {
        this.info = info;
        this.deployment = info.deployment().value();
        this.name = deployment.name();
        this.nowMillis = nowMillis;
        this.table = new Table("Deployment", name + (deployment.project() == null ? "" : ", in project " + deployment.project()));
    }

    static String of(DeploymentInfo info, long nowMillis) {
        return new InfoText(info, nowMillis).screen();
    }

    private String screen() {
        table.row("State", info.state().word());
        if (info.state() == DeploymentState.STOPPED) {
            table.row("", StartCommand.textOfStopped(deployment));
        }
        TrafficText.of(deployment).forEach(sentence -> table.row("", sentence));
        if (info.history() != null) {
            addVersions(info.history().value());
        }
        addSection("Roles", deployment.roles().stream().filter(role -> !DeploymentInfo.isJob(role)).map(this::role).toList(),
                "ps " + name);
        addSection("Addresses", addresses(), "info " + name + " --json");
        addSection("Volumes", volumes(), "volume list " + name);
        addSection("Databases", DeploymentInfo.databaseNames(deployment).stream().map(this::database).toList(), "database list");
        addSection("Jobs", Stream.concat(deployment.roles().stream().filter(DeploymentInfo::isJob).map(this::job),
                Reply.values(info.jobs()).stream().filter(job -> job.added() != null)
                        .map(job -> job.role() + ": " + state(job))).toList(), "jobs " + name);
        addTroubles(InfoTroubles.of(info, nowMillis));
        addSection("Not checked", info.unchecked(), "info " + name + " --json");
        return table.toString();
    }

    private void addVersions(History history) {
        table.row("Version", history.current() == 0 ? "none has come up" : VersionText.origin(history, history.current()));
        VersionText.newest(history).ifPresent(newest -> table.row("Last change", VersionText.change(newest, nowMillis)));
        if (info.state() == DeploymentState.PAUSED) {
            table.row("", "'lazuli resume " + name + "' goes on, 'lazuli rollback " + name + "' goes back.");
        }
        if (history.staged() != null) {
            table.row("Staged", VersionText.origin(history, history.staged()) + "; 'lazuli swap " + name + "' makes it live");
        }
    }

    /** @param command lists all entries */
    private void addSection(String label, List<String> entries, String command) {
        int shown = entries.size() > MAX_ENTRIES ? MAX_ENTRIES - 1 : entries.size();
        for (int i = 0; i < shown; i++) {
            table.row(i == 0 ? label : "", entries.get(i));
        }
        addRest(entries.size() - shown, command);
    }

    private void addRest(int count, String command) {
        if (count > 0) {
            table.row("", "and " + count + " more; see 'lazuli " + command + "'");
        }
    }

    private void addTroubles(List<InfoTroubles.Finding> findings) {
        if (findings.isEmpty()) {
            table.row("Troubles", info.unchecked().isEmpty() ? "none" : "none in what could be checked");
        }
        for (int i = 0; i < Math.min(findings.size(), MAX_TROUBLES); i++) {
            InfoTroubles.Finding finding = findings.get(i);
            table.row(i == 0 ? "Troubles" : "", finding.problem());
            if (!finding.cause().isEmpty()) {
                table.row("", "  " + finding.cause());
            }
            table.row("", "  What to do: " + finding.remedy());
        }
        addRest(findings.size() - MAX_TROUBLES, "info " + name + " --json");
    }

    private String role(Deployment.Role role) {
        long done = Reply.values(info.instances()).stream().filter(one -> one.hasFinished() && one.role().equals(role.name()))
                .count();
        return role.name() + ": " + role.kind() + " role, "
                + (role.instances() == 0 ? "no instances" : done == role.instances() ? "done"
                        : role.ready() + " of " + role.instances() + (done == 0 ? " ready" : " ready or done"))
                + (role.scaling() == null ? "" : ", scale rule " + role.scaling().rule().min() + " to "
                        + role.scaling().rule().max() + " (" + role.scaling().mode() + ")")
                + (role.image() == null ? "" : ", image " + ImageText.of(role.image()));
    }

    /** Each role's first address comes before all further ones, so that a cut list still has every role. */
    private List<String> addresses() {
        List<Deployment.Role> roles = Addresses.publicRoles(deployment);
        List<String> lines = new ArrayList<>();
        roles.forEach(role -> lines.add(role.name() + ": " + role.urls().getFirst()));
        lines.addAll(PortsText.of(deployment));
        if (info.history() != null) {
            info.history().value().stagedRoles().forEach(role ->
                    role.urls().stream().limit(1).forEach(url -> lines.add(role.name() + ": " + url + " (staged)")));
        }
        roles.forEach(role -> role.urls().stream().skip(1).forEach(url -> lines.add(role.name() + ": " + url)));
        return lines;
    }

    /** Those that the cloud has not listed are shown as they are declared. */
    private List<String> volumes() {
        List<VolumeApi.Summary> listed = Reply.values(info.volumes());
        Stream<String> unlisted = deployment.roles().stream().filter(role -> role.volumes() != null)
                .filter(role -> listed.stream().noneMatch(volume -> volume.isUsedBy(role.name())))
                .flatMap(role -> role.volumes().stream().map(volume -> volume.name() + " of " + role.name() + " at "
                        + volume.path() + (role.instances() == 0 || DeploymentInfo.isJob(role) ? "" : ": " + UNKNOWN)));
        return Stream.concat(listed.stream().map(InfoText::volume), unlisted).toList();
    }

    private static String volume(VolumeApi.Summary volume) {
        String place = volume.users() == null ? " at " + volume.path()
                : volume.users().stream().map(VolumeText::user).collect(Collectors.joining(", ", " (", ")"));
        return volume.fullName() + place + ": " + VolumeText.state(volume) + ", "
                + ByteCount.of(volume.usedBytes()) + " of " + ByteCount.of(volume.sizeBytes()) + ", "
                + (volume.newest() == null ? "no snapshot" : "last snapshot " + Age.of(volume.newest().ageMillis()) + " ago");
    }

    private String database(String database) {
        return database + ": " + Reply.values(info.databases()).stream()
                .filter(one -> one.name().equals(database) && !one.state().equals(Database.UNKNOWN)).findFirst()
                .map(one -> one.state() + ", PostgreSQL " + one.majorVersion() + ", " + ByteCount.of(one.sizeBytes()) + ", "
                        + Words.count(one.connections(), "connection")).orElse(UNKNOWN);
    }

    private String job(Deployment.Role role) {
        return role.name() + ": " + Reply.values(info.jobs()).stream().filter(job -> job.role().equals(role.name())).findFirst()
                .map(this::state).orElse(UNKNOWN);
    }

    private String state(JobApi.Job job) {
        return schedule(job) + "; " + InfoTroubles.lastRun(info, job.role()).map(this::run).orElse("no run yet");
    }

    private String schedule(JobApi.Job job) {
        if (job.schedule() == null) {
            return job.beforeUpdate() ? "before an update" : "by hand";
        }
        return job.schedule() + " (" + job.timeZone() + "), " + (job.overdue() ? "overdue"
                : job.nextMillis() == null ? "no next run" : "next in " + Age.of(job.nextMillis() - nowMillis));
    }

    private String run(JobApi.Run run) {
        return "run " + run.number() + " " + run.state()
                + (run.hasEnded() ? " " + Age.of(nowMillis - run.endedAtMillis()) + " ago" : "");
    }
}
