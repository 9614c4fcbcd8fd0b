package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.Endpoint;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.Deployed;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.deployment.ImageApplication.DefaultName;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "deploy", description = {
    "Deploys an application, or updates a deployment with it, and waits for its instances.",
    "That is a folder, a zip or tar.gz of one, a WAR, an executable jar, or a package with META-INF/lazuli/service.conf.",
    "It may also be a container image, an archive of one, or a compose file.",
    "With --build, or if a folder lacks its libraries or a build, the cloud builds it first.",
    "To change only settings or keys, use 'lazuli set', which builds nothing.",
    "'lazuli help jobs' shows how to add a nightly job."})
public final class DeployCommand extends UpdateCommand {

    private static final Duration CREATION_TIMEOUT = Duration.ofMinutes(1);

    @Parameters(index = "0", arity = "0..1", paramLabel = "FOLDER|FILE|SAMPLE", description = "The application, or the name of a "
            + "sample that comes with Lazuli: cart, guestbook, order, soap, team-site, word-count.")
    private String named;

    @Parameters(index = "1..*", paramLabel = "COMMAND", description = "After --, the words that replace the image's command.")
    private List<String> command = List.of();

    @Option(names = "--name", paramLabel = "NAME",
            description = "Name of the deployment (default: that in service.conf, or the folder's or file's).")
    private String name;

    @Option(names = "--staged", description = "Start the web roles beside those that run, at staging-NAME, until 'lazuli swap'.")
    private boolean staged;

    @Option(names = "--create-databases", description = "Create the databases that it names and its project lacks.")
    private boolean createDatabases;

    @Option(names = "--dry-run", description = "Print the service.conf, and change nothing.")
    private boolean dryRun;

    @Mixin
    private BuildFlags buildFlags;

    @Mixin
    private ImageFlags imageFlags;

    @Mixin
    private OverrideOptions overrides;

    @Mixin
    private PasswordOptions password;

    @Mixin
    private PolicyOptions policy;

    @Mixin
    private LossCheck lossCheck;

    @Mixin
    private SetupOptions setupOptions;

    private Optional<Setup> setup = Optional.empty();
    private DeploySource source;
    private BuildConfigChange buildChange;

    @Override
    public Integer call() {
        try (SourceFinder finder = new SourceFinder(new SourceRequest(this, imageFlags.arguments(named, command), name,
                imageFlags, buildFlags, overrides, options().environment()), dryRun)) {
            source = finder.find();
            buildChange = finder.change();
            return dryRun ? printServiceConf(source.preview()) : deploy();
        }
    }

    private int printServiceConf(String conf) {
        if (printsJson()) {
            printJson(Map.of("serviceConf", conf));
        } else {
            console().print(conf.stripTrailing());
        }
        return 0;
    }

    private int deploy() {
        Optional<SetupConf> asked = source.setup();
        setupOptions.check(asked, source.label());
        password.check(() -> adminBefore(asked));
        Overrides given = overrides.read(console(), () -> adminBefore(asked));
        AdminClient admin = switch (source) {
            case DeploySource.Packable packable -> adminBefore(asked);
            case DeploySource.Buildable buildable -> prepareBuild(buildable, given);
        };
        String digest;
        Integer build = null;
        DefaultName target;
        try {
            switch (source) {
                case DeploySource.Packable packable -> {
                    Optional<String> stored = packable.store(admin, given, told());
                    if (stored.isEmpty()) {
                        return deployToEarlierRelease(admin, packable.local(), given.inQuery(console()));
                    }
                    digest = stored.get();
                }
                case DeploySource.Buildable buildable -> {
                    DeploySource.Buildable.Result result = buildable.build(given, buildChange, told());
                    digest = result.digest();
                    build = result.number();
                }
            }
            SettingWarnings.print(admin, console(), () -> digest, overrides.settingKeys());
            target = source.target(admin, digest);
            if (build != null) {
                // During an update the cloud would refuse this one, so the check would find nothing.
                BuildGuard.awaitUpdate(admin, console(), target.name());
            }
            checkLosses(admin, target, digest, given);
        } catch (AdminException | CliException e) {
            setup.ifPresent(Setup::abandon);
            throw e;
        }
        if (asked.isPresent() && setup.isEmpty()) {
            beginSetup(asked.get(), target.name());
            admin = admin();
        }
        password.addTo(given, admin, target.name(), told());
        readBefore(admin, target.name());
        return await(admin, target.name(), submit(admin, given, target, digest, build));
    }

    /** A build runs in its project, so its setup begins before it. Returns the client for that project. */
    private AdminClient prepareBuild(DeploySource.Buildable buildable, Overrides given) {
        String deployment = buildable.plan().target().name();
        if (buildable.needsFreeName()) {
            refuseToReplace(adminBefore(buildable.setup()), deployment);
        }
        BuildGuard.check(adminBefore(buildable.setup()), console(), deployment, staged, given);
        buildable.setup().ifPresent(asked -> beginSetup(asked, deployment));
        return admin();
    }

    /** The setup may have yet to create the project. */
    private AdminClient adminBefore(Optional<SetupConf> asked) {
        return asked.isPresent() ? adminOfCloud() : admin();
    }

    private void beginSetup(SetupConf asked, String deployment) {
        boolean sample = source instanceof LocalSource own && own.local().isSample();
        setup = Optional.of(new Setup(this, options(), setupOptions, asked, deployment, sample));
        setup.get().begin();
    }

    private void checkLosses(AdminClient admin, DefaultName target, String digest, Overrides given) {
        if (target.guessed()) {
            refuseToReplace(admin, target.name());
        } else if (staged) {
            lossCheck.runForStaging(admin, console(), target.name());
        } else {
            password.addIfDeployed(given, admin, target.name(), told());
            lossCheck.run(admin, console(), target.name(), digest, given);
        }
    }

    /** @param build null unless the package is the result of one */
    private Deployed submit(AdminClient admin, Overrides given, DefaultName target, String digest, Integer build) {
        AdminClient patient = createDatabases ? admin.impatient(CREATION_TIMEOUT) : admin;
        String deployment = target.name();
        boolean replace = !target.guessed();
        setup.ifPresent(present -> present.expect(digest));
        try {
            return given.send(console(), createDatabases || build != null || !buildChange.equals(BuildConfigChange.NONE),
                    (change, body) -> send(patient, ConfigApi.DEPLOY, new ConfigApi.DeployStored(deployment, policy.addTo(change),
                            staged, replace, digest, createDatabases ? true : null, body.withBuild(buildChange, build))),
                    change -> send(admin, UpdateApi.DEPLOY,
                            new UpdateApi.Deploy(deployment, policy.addTo(change), staged, replace, digest)));
        } catch (AdminException e) {
            // After any other failure the deployment may exist.
            if (e.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                setup.ifPresent(Setup::abandon);
            }
            throw e.withMessage(VolumeChoices.asCommands(e.getMessage(), imageFlags.commandLine()));
        }
    }

    private int await(AdminClient admin, String deployment, Deployed deployed) {
        SettingWarnings.print(console(), deployed);
        if (source instanceof DeploySource.Packable && !buildChange.equals(BuildConfigChange.NONE)) {
            console().note("'lazuli config " + deployment + "' shows the options that are kept for the next deploy.");
        }
        try {
            setup.ifPresent(Setup::grant);
            return deployed instanceof Accepted accepted && isUpdate(admin, deployment, accepted)
                    ? follow(admin, deployment, accepted) : awaitCreated(admin, deployment);
        } catch (AdminException | CliException e) {
            setup.ifPresent(Setup::interrupt);
            throw e;
        }
    }

    @Override
    Map<String, JsonNode> conclude(Console told) {
        source.printOutcome(told);
        return setup.map(present -> Map.<String, JsonNode>of("setup", present.finish(told))).orElse(Map.of());
    }

    private static <Q extends Record> Deployed send(AdminClient admin, Endpoint<Q, ? extends Deployed> endpoint, Q request) {
        return patiently(() -> admin.call(endpoint, request));
    }

    /** A first version with a migration comes as an update. */
    private static boolean isUpdate(AdminClient admin, String deployment, Accepted accepted) {
        return !accepted.effect().equals("created")
                || patiently(() -> admin.call(UpdateApi.HISTORY, new OfDeployment(deployment))).current() == 0;
    }

    private int deployToEarlierRelease(AdminClient admin, LocalPackage local, Change change) {
        if (staged || overrides.setsMemory()) {
            throw new CliException("the cloud's version of Lazuli knows neither --staged nor --memory; upgrade it first");
        }
        String deployment = name != null ? name : LocalPackage.defaultName(local.source()).name();
        console().progress("storing " + local.label());
        admin.upload(UpdateApi.DEPLOY, new UpdateApi.Deploy(deployment, change, null, null, null), local.file());
        return awaitCreated(admin, deployment);
    }

    static CliException wouldReplace(String label, Deployment existing) {
        return new CliException(label + " would replace the deployment '" + existing.name() + "' (package "
                + UpdateWatch.shortDigest(existing.packageDigest()) + ", roles "
                + String.join(", ", existing.roles().stream().map(Deployment.Role::name).toList())
                + "); add '--name " + existing.name() + "' to update it, or choose another --name");
    }

    private void refuseToReplace(AdminClient admin, String deployment) {
        Lookup.found(() -> admin.call(DeploymentApi.SHOW, new OfDeployment(deployment))).ifPresent(existing -> {
            throw wouldReplace(source.label(), existing);
        });
    }
}
