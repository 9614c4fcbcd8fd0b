package io.lazuli.cli.upgrade;

import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.api.fleet.UpgradeApi.UpgradeStatus;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Progress;
import io.lazuli.kernel.files.FileDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks an archive, gives it to the cloud, and follows the upgrade. It neither unpacks nor runs anything of it. */
@Destroys
@Command(name = "upgrade", subcommands = {UpgradeCommand.Show.class, UpgradeCommand.Finish.class, UpgradeCommand.RollBack.class},
        description = {
            "Brings a new version of Lazuli to all nodes, one at a time.",
            "It stops at the first node that does not come back, which returns to its version by itself.",
            "It also stops if a deployment that was Ready before a node's restart is not Ready again.",
            "The cloud goes on without this command. The same archive continues an upgrade that has stopped."})
public final class UpgradeCommand extends RolloutCall {

    @Parameters(arity = "0..1", paramLabel = "ARCHIVE", description = "The tar.gz of the new version.")
    private Path archive;

    @Option(names = "--sha256", paramLabel = "HEX", description = "Its checksum (default: from the file ARCHIVE.sha256).")
    private String checksum;

    @Option(names = "--allow-root", description = "Also upgrade nodes that run as root, so that root runs the archive.")
    private boolean allowRoot;

    @Option(names = "--ignore", paramLabel = "DEPLOYMENT", description = "Go on although it is not Ready again; repeatable.")
    private List<String> ignored = new ArrayList<>();

    @Spec
    private CommandSpec command;

    @Override
    protected Reply<UpgradeStatus> begin(AdminClient admin) {
        if (archive == null) {
            throw new ParameterException(command.commandLine(), "name an archive, or one of status, finish and rollback");
        }
        Reply<UpgradeStatus> begun = begin(admin, checkedDigest());
        if (noWait && lacksIgnored(begun.value())) {
            warn(List.of("the node that has answered is too old for --ignore; repeat the command when it has the new version"));
        }
        return begun;
    }

    /** A node of an earlier version drops the list. So it is sent again as soon as a newer one answers. */
    @Override
    void onProgress(AdminClient admin, UpgradeStatus status) {
        if (lacksIgnored(status) && status.upgrade().ignored() != null) {
            try {
                admin.ask(UpgradeApi.BEGIN, new UpgradeApi.BeginUpgrade(
                        status.rollout().id(), status.upgrade().sha256(), allowRoot, timeoutSeconds, ignored));
            } catch (AdminException | CliException e) {
                console().progress("the cloud has not taken --ignore yet: " + e.getMessage());
            }
        }
    }

    private boolean lacksIgnored(UpgradeStatus status) {
        return status.upgrade() != null
                && !Objects.requireNonNullElse(status.upgrade().ignored(), List.<String>of()).containsAll(ignored);
    }

    private Reply<UpgradeStatus> begin(AdminClient admin, String sha256) {
        UpgradeApi.BeginUpgrade request = new UpgradeApi.BeginUpgrade(id, sha256, allowRoot, timeoutSeconds, ignored);
        Supplier<Reply<UpgradeStatus>> beginning = () -> order(() -> admin.ask(UpgradeApi.BEGIN, request));
        return Lookup.unless(UpgradeApi.ARCHIVE_MISSING, beginning).orElseGet(() -> {
            long sizeBytes = archive.toFile().length();
            admin.upload(UpgradeApi.UPLOAD, new UpgradeApi.UploadArchive(sha256, sizeBytes), archive,
                    new Progress(console(), archive.getFileName().toString(), sizeBytes)::show);
            return beginning.get();
        });
    }

    private String checkedDigest() {
        long sizeBytes = archive.toFile().length();
        if (!Files.isRegularFile(archive) || sizeBytes == 0 || sizeBytes > UpgradeApi.MAX_ARCHIVE_BYTES) {
            throw new CliException(archive + (Files.exists(archive) ? " is not the tar.gz of a version" : " does not exist"));
        }
        try {
            String actual = FileDigest.of(archive);
            Path beside = Path.of(archive + ".sha256");
            if (checksum == null && Files.notExists(beside)) {
                warn(List.of("without " + beside + " or --sha256, only the checksums inside the archive are checked"));
                return actual;
            }
            String expected = (checksum != null ? checksum : Files.readString(beside)).strip().split("\\s", 2)[0];
            if (!expected.equalsIgnoreCase(actual)) {
                throw new CliException(archive + " has the checksum " + actual + ", not " + expected + "; fetch it again");
            }
            return actual;
        } catch (IOException e) {
            throw new CliException("cannot read " + archive + " or its checksum: " + e);
        }
    }

    @Command(name = "status", description = "Shows the open upgrade, and the last upgrade, rollback or restart of nodes.")
    static final class Show extends ServiceCall {

        Show() {
            super(SUBJECT);
        }

        @Override
        protected void run() {
            print(adminOfCloud().ask(UpgradeApi.STATUS), json, UpgradeText::of);
        }
    }

    @Destroys
    @Command(name = "finish", description = {
        "Lets the format level rise. The upgrade can then no longer be rolled back.",
        "It is refused while a deployment that was Ready before the upgrade is not Ready."})
    static final class Finish extends ServiceCall {

        private static final Duration RISE_TIMEOUT = Duration.ofSeconds(30);
        private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

        @Option(names = "--force",
                description = "Also finish an upgrade that has stopped, and check no deployment. Each node keeps its version.")
        private boolean force;

        @Option(names = "--ignore", paramLabel = "DEPLOYMENT", description = "Finish although it is not Ready; repeatable.")
        private List<String> ignored = new ArrayList<>();

        Finish() {
            super(SUBJECT);
        }

        @Override
        protected void run() {
            AdminClient admin = adminOfCloud();
            Reply<UpgradeStatus> status = finish(admin);
            long beganNanos = System.nanoTime();
            while (status.value().formatLevel() < status.value().highestFormatLevel()) {
                if (System.nanoTime() - beganNanos > RISE_TIMEOUT.toNanos()) {
                    warn(List.of("the format level rises only when all nodes have the new version; see 'lazuli doctor'"));
                    break;
                }
                console().progress("waiting for format level " + status.value().highestFormatLevel());
                Processes.pauseLong();
                status = Patience.patiently(() -> admin.ask(UpgradeApi.STATUS));
            }
            print(status, json, UpgradeText::level);
        }

        /** Waits for instances that are starting, as they are after a restart of nodes. */
        private Reply<UpgradeStatus> finish(AdminClient admin) {
            long beganNanos = System.nanoTime();
            while (true) {
                try {
                    return admin.ask(UpgradeApi.FINISH, new UpgradeApi.FinishUpgrade(force, ignored));
                } catch (AdminException e) {
                    boolean timedOut = System.nanoTime() - beganNanos > READY_TIMEOUT.toNanos();
                    if (timedOut || !e.code().equals(UpgradeApi.APPLICATION_NOT_READY)) {
                        throw e;
                    }
                    console().progress("waiting: " + e.getMessage());
                    Processes.pauseLong();
                }
            }
        }
    }

    @Destroys
    @Command(name = "rollback", description = "Returns the nodes to the version that they had before the open upgrade.")
    static final class RollBack extends RolloutCall {

        @Option(names = "--force", description = "Do not wait until the cloud is whole. Requests may fail.")
        private boolean force;

        @Override
        protected Reply<UpgradeStatus> begin(AdminClient admin) {
            return order(() -> admin.ask(UpgradeApi.ROLLBACK, new UpgradeApi.RollBackUpgrade(id, force, timeoutSeconds)));
        }
    }
}
