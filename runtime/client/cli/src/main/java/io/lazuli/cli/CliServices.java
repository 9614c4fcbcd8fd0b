package io.lazuli.cli;

import io.lazuli.cli.account.AccountCommand;
import io.lazuli.cli.alert.AlertCli;
import io.lazuli.cli.audit.AuditCommands;
import io.lazuli.cli.backup.BackupCli;
import io.lazuli.cli.billing.BillingCommands;
import io.lazuli.cli.blob.BlobCommand;
import io.lazuli.cli.build.BuildsCommand;
import io.lazuli.cli.certs.CertsCommand;
import io.lazuli.cli.command.CliService;
import io.lazuli.cli.connect.ConnectCommand;
import io.lazuli.cli.database.DatabaseCli;
import io.lazuli.cli.demo.DemoCommand;
import io.lazuli.cli.deployment.DeploymentCommands;
import io.lazuli.cli.deployment.RemoveCommand;
import io.lazuli.cli.deployment.RestartCommand;
import io.lazuli.cli.disk.DiskCommand;
import io.lazuli.cli.distribution.DistributionCommands;
import io.lazuli.cli.doctor.DoctorCommands;
import io.lazuli.cli.entity.EntityCommands;
import io.lazuli.cli.events.EventsCommand;
import io.lazuli.cli.exec.ExecCommand;
import io.lazuli.cli.help.HelpCommand;
import io.lazuli.cli.identity.IdentityCli;
import io.lazuli.cli.image.ImageCommand;
import io.lazuli.cli.install.ExposeCommand;
import io.lazuli.cli.install.InitCommand;
import io.lazuli.cli.install.JoinCommand;
import io.lazuli.cli.install.LeaveCommand;
import io.lazuli.cli.instance.LogsCommand;
import io.lazuli.cli.job.JobCommands;
import io.lazuli.cli.key.KeyCommands;
import io.lazuli.cli.login.LoginCommand;
import io.lazuli.cli.login.LogoutCommand;
import io.lazuli.cli.machine.MachineCommands;
import io.lazuli.cli.node.NodeCommand;
import io.lazuli.cli.node.RebalanceCommand;
import io.lazuli.cli.overview.AppsCommand;
import io.lazuli.cli.overview.InfoCommand;
import io.lazuli.cli.overview.OpenCommand;
import io.lazuli.cli.project.ProjectCommands;
import io.lazuli.cli.queue.QueueCommand;
import io.lazuli.cli.registry.RegistryCommand;
import io.lazuli.cli.secret.SecretCommands;
import io.lazuli.cli.settings.SettingsCli;
import io.lazuli.cli.shell.ShellCommands;
import io.lazuli.cli.status.StatusCommand;
import io.lazuli.cli.sync.SyncCommand;
import io.lazuli.cli.team.TeamCli;
import io.lazuli.cli.toolchain.MirrorCommand;
import io.lazuli.cli.toolchain.ToolchainCommand;
import io.lazuli.cli.top.TopCommand;
import io.lazuli.cli.traffic.TrafficCli;
import io.lazuli.cli.upgrade.UpgradeCommand;
import io.lazuli.cli.volume.VolumeCommand;
import io.lazuli.cli.webdav.WebDavCli;
import io.lazuli.cli.workflow.WorkflowCli;
import java.util.List;
import java.util.Set;

/** The parts of the command line. {@code up}, {@code status} and {@code doctor} show them in this order. */
public final class CliServices {

    public static final List<CliService> ALL = List.of(
            commands(MachineCommands.ALL, "up", "down", "secure"),
            commands(List.of(InitCommand.class, JoinCommand.class, LeaveCommand.class, ExposeCommand.class),
                    "init", "join", "leave", "expose"),
            commands(List.of(StatusCommand.class)),
            commands(DeploymentCommands.ALL),
            commands(List.of(AppsCommand.class, InfoCommand.class, OpenCommand.class)),
            new TrafficCli(),
            commands(JobCommands.ALL),
            commands(EntityCommands.ALL),
            commands(ProjectCommands.ALL),
            commands(List.of(RestartCommand.class, LogsCommand.class, ExecCommand.class, ConnectCommand.class)),
            commands(List.of(RemoveCommand.class)),
            commands(List.of(AccountCommand.class)),
            commands(List.of(QueueCommand.class)),
            commands(List.of(BlobCommand.class)),
            commands(List.of(SyncCommand.class)),
            new WorkflowCli(),
            new DatabaseCli(),
            commands(List.of(VolumeCommand.class, ImageCommand.class, BuildsCommand.class)),
            commands(List.of(RegistryCommand.class), "registry"),
            commands(List.of(ToolchainCommand.class, MirrorCommand.class), "toolchain", "mirror"),
            commands(List.of(TopCommand.class, EventsCommand.class)),
            commands(ShellCommands.ALL),
            commands(List.of(HelpCommand.class)),
            commands(List.of(LoginCommand.class, LogoutCommand.class)),
            new TeamCli(),
            new IdentityCli(),
            new WebDavCli(),
            commands(SecretCommands.ALL),
            commands(KeyCommands.ALL, "key"),
            new SettingsCli(),
            commands(AuditCommands.ALL),
            commands(BillingCommands.ALL, "prices"),
            new BackupCli(),
            new AlertCli(),
            commands(List.of(CertsCommand.class), "certs"),
            commands(DoctorCommands.ALL, "support-bundle"),
            commands(List.of(DemoCommand.class), "demo"),
            commands(List.of(NodeCommand.class, RebalanceCommand.class), "node", "rebalance"),
            commands(List.of(DiskCommand.class), "disk"),
            commands(List.of(UpgradeCommand.class), "upgrade"),
            commands(DistributionCommands.ALL));

    private record CommandsOnly(List<Class<?>> commands, Set<String> wholeCloudCommands) implements CliService {}

    private CliServices() {}

    /** A part that has nothing but commands. Those that are named act on the whole cloud. */
    private static CliService commands(List<Class<?>> commands, String... wholeCloudCommands) {
        return new CommandsOnly(commands, Set.of(wholeCloudCommands));
    }
}
