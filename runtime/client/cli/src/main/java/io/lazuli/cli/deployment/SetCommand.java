package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli set}. */
@Command(name = "set", description = {
    "Changes settings, memory, routes or other keys of a deployment by a rolling update.",
    "KEY is memory (512M), routes (HOST/PREFIX,...), instances, or the name of a setting (also as settings.KEY).",
    "A setting without a role applies to all roles that have none of their own.",
    "A role's keys such as scale.max and resources.memory can be given as KEY too."})
public final class SetCommand extends UpdateCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Parameters(index = "1..*", paramLabel = "[ROLE.]KEY=VALUE", description = "A new value. It outlives later updates.")
    private List<String> assignments = List.of();

    @Option(names = "--unset", paramLabel = "[ROLE.]KEY", description = "Return to the package's value; may be repeated.")
    private List<String> unset = List.of();

    @Mixin
    private SettingOptions sources;

    @Mixin
    private KeyOptions keys;

    @Mixin
    private PasswordOptions password;

    @Mixin
    private PolicyOptions policy;

    @Mixin
    private LossCheck lossCheck;

    @Override
    public Integer call() {
        if (assignments.isEmpty() && unset.isEmpty() && sources.isEmpty() && keys.isEmpty() && password.isEmpty()) {
            throw new CliException("nothing is to be set: write ROLE.KEY=VALUE or --unset ROLE.KEY");
        }
        Overrides overrides = new Overrides(false);
        sources.addTo(overrides, console());
        List<String> ofBlocks = BlockKeys.among(assignments, this::admin, name);
        List<String> others = assignments.stream().filter(assignment -> !ofBlocks.contains(assignment)).toList();
        others.forEach(assignment -> OverrideOptions.addAssignment(overrides, assignment));
        unset.forEach(key -> OverrideOptions.addUnset(overrides, key));
        AdminClient admin = admin();
        keys.addTo(overrides, () -> admin);
        overrides.keys().addAll(ofBlocks);
        password.check(() -> admin);
        password.addIfDeployed(overrides, admin, name, told());
        SettingWarnings.print(admin, console(), () -> admin.call(DeploymentApi.SHOW, new OfDeployment(name)).packageDigest(),
                OverrideOptions.settingKeys(others));
        Runnable check = () -> lossCheck.run(admin, console(), name, null, overrides);
        return overrides.send(console(),
                (change, body) -> update(name, ConfigApi.SET, new ConfigApi.Configure(name, policy.addTo(change), body), check),
                change -> update(name, UpdateApi.SET, new UpdateApi.ChangeOf(name, policy.addTo(change)), check));
    }
}
