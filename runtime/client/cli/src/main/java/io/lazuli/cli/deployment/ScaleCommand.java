package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.ConfigApi.EndingCommand;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.ScalingApi;
import io.lazuli.api.fabric.ScalingApi.RuleKeys;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "scale", description = {
    "Changes the number of instances of roles and waits until they are ready.",
    "With --auto, one role follows its scale rule instead: 'lazuli scale shop web --auto --min 1 --max 10'. "
            + "Options that you leave out keep their values, and an empty one returns to the package's."})
public final class ScaleCommand extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "ROLE=N",
            description = "New number of instances of a role; it pauses the role's scale rule. With --auto, only ROLE.")
    private List<String> counts;

    @Option(names = "--auto", description = "Let the role follow its scale rule, which the other options set or change.")
    private boolean auto;

    @Mixin
    private RuleOptions rule;

    @Option(names = "--no-wait", description = "Return when the new numbers are stored.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = InstanceWatch.TIMEOUT_HELP)
    private Integer timeoutSeconds;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private LossGuard lossGuard;

    @Override
    public Integer call() {
        RuleKeys keys = rule.keys();
        if (!auto && !keys.byKey().isEmpty()) {
            throw new CliException("--" + keys.byKey().keySet().iterator().next()
                    + " belongs to a scale rule: write 'lazuli scale " + name + " ROLE --auto' with it");
        }
        if (auto && lossGuard.failsOnLoss()) {
            throw new CliException("a scale rule may end instances at any time, so " + LossGuard.FLAG + " cannot keep their "
                    + "files; give the role a volume, and leave the flag out");
        }
        Optional<CliException> failure = auto ? followRule(keys) : setCounts();
        if (failure.isPresent()) {
            throw failure.get();
        }
        return 0;
    }

    private Optional<CliException> setCounts() {
        Map<String, Integer> wanted = Counts.parse(counts);
        AdminClient admin = admin();
        LossGuard.Warning losses = lossGuard.check(admin, EndingCommand.scale(name, wanted));
        boolean toSeveral = wanted.values().stream().anyMatch(count -> count > 1);
        Optional<Deployment> before = toSeveral ? DeploymentLookup.tryToFind(admin, name) : Optional.empty();
        Deployment scaled = admin.call(DeploymentApi.SCALE, new DeploymentApi.Scale(name, new DeploymentApi.Counts(wanted)));
        losses.print(console());
        ScalingText.of(scaled, role -> wanted.containsKey(role.name())).forEach(told()::print);
        if (toSeveral) {
            VolumesText.news(before, scaled).forEach(told()::print);
        }
        Optional<CliException> failure = awaitInstances(admin);
        if (json) {
            printJson(admin.ask(DeploymentApi.SHOW, new OfDeployment(name)));
        } else {
            console().print(PsCommand.table(InstanceWatch.instances(admin, name)));
        }
        return failure;
    }

    private Optional<CliException> followRule(RuleKeys keys) {
        String role = counts.getFirst();
        if (counts.size() > 1 || role.contains("=")) {
            throw new CliException("--auto takes one role and no number: write 'lazuli scale " + name + " ROLE --auto', "
                    + "and give its range with --min and --max");
        }
        AdminClient admin = admin();
        // Fails at once if there is no cloud.
        admin.call(DeploymentApi.SHOW, new OfDeployment(name));
        // A lower maximum ends instances at once.
        Optional.ofNullable(keys.byKey().get("max")).filter(max -> max.matches("\\d{1,9}")).ifPresent(max ->
                lossGuard.check(admin, EndingCommand.scale(name, Map.of(role, Integer.valueOf(max)))).print(console()));
        Accepted accepted = send(admin, new ScalingApi.FollowRule(name, role, UUID.randomUUID().toString(), keys));
        SettingWarnings.print(console(), accepted);
        boolean updating = !accepted.effect().equals("unchanged");
        if (updating && !noWait) {
            new UpdateWatch(admin, told(), name, accepted.version()).withoutSummary()
                    .follow(false, Optional.ofNullable(timeoutSeconds));
        }
        Optional<CliException> failure = awaitInstances(admin);
        Reply<Deployment> now = patiently(() -> admin.ask(DeploymentApi.SHOW, new OfDeployment(name)));
        if (json) {
            printJson(now);
        } else if (updating && noWait) {
            console().print(UpdateCommand.textOfAccepted(name, accepted.version()));
        } else {
            printRule(now.value(), role);
        }
        return failure;
    }

    private static Accepted send(AdminClient admin, ScalingApi.FollowRule request) {
        return Lookup.requireSupport("knows no scale rules", () -> patiently(() -> admin.call(ScalingApi.FOLLOW, request)));
    }

    /** The role has none if the last key that was set by hand has been taken back. */
    private void printRule(Deployment deployment, String role) {
        ScalingText.of(deployment, one -> one.name().equals(role)).forEach(console()::print);
        console().print(deployment.roles().stream().filter(one -> one.name().equals(role) && one.scaling() != null).findFirst()
                .map(one -> ScalingText.targets(one.scaling().rule())).orElse(name + "/" + role + " has no scale rule now."));
    }

    private Optional<CliException> awaitInstances(AdminClient admin) {
        return noWait ? Optional.empty() : InstanceWatch.await(admin, console(), name, timeoutSeconds, StartJudge.Policy.DEFAULT);
    }

    private Console told() {
        return json ? console().besideResults() : console();
    }
}
