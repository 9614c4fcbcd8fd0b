package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.Endpoint;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.Deployed;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.PackageApi;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.Packer;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "deploy", description = {
    "Deploys an application, or updates a deployment with it, and waits for its instances.",
    "That is a folder, a zip or tar.gz of one, a WAR, an executable jar, or a package with META-INF/lazuli/service.conf.",
    "It may also be a container image, an archive of one, or a compose file."})
public final class DeployCommand extends UpdateCommand {

    private static final Duration CREATION_TIMEOUT = Duration.ofMinutes(1);

    @Parameters(index = "0", arity = "0..1", paramLabel = "FOLDER|FILE|SAMPLE", description = "The application, or the name of a "
            + "sample that comes with Lazuli: cart, guestbook, order, soap, team-site, word-count.")
    private String source;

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
    private ImageFlags imageFlags;

    @Mixin
    private OverrideOptions overrides;

    @Mixin
    private PolicyOptions policy;

    @Mixin
    private LossCheck lossCheck;

    @Mixin
    private SetupOptions setupOptions;

    private Optional<Setup> setup = Optional.empty();
    private Optional<ImageDeployment> images = Optional.empty();

    @Override
    public Integer call() {
        images = ImageApplication
                .find(imageFlags.arguments(source, command), imageFlags, overrides, options().environment(), console())
                .map(application -> new ImageDeployment(application, imageFlags.registrySecret, this));
        try {
            if (dryRun) {
                return printServiceConf();
            }
            try (LocalPackage local = images.isPresent() ? images.get().pack(name) : LocalPackage.open(source, console())) {
                return deploy(local);
            }
        } finally {
            images.ifPresent(ImageDeployment::close);
        }
    }

    private int printServiceConf() {
        String conf = images.map(present -> present.preview(name)).orElseGet(() -> {
            try (LocalPackage local = LocalPackage.open(source, console())) {
                return LocalPackage.packing(source, () -> Packer.serviceConf(local.file()))
                        .orElse("# The package has no service.conf, so the cloud gives it the role of its kind.");
            }
        });
        if (printsJson()) {
            printJson(Map.of("serviceConf", conf));
        } else {
            console().print(conf.stripTrailing());
        }
        return 0;
    }

    private int deploy(LocalPackage local) {
        Optional<SetupConf> asked = SetupConf.of(local.file());
        setupOptions.check(asked, local.label());
        // The setup may have yet to create the project.
        Supplier<AdminClient> client = asked.isPresent() ? this::adminOfCloud : this::admin;
        Overrides given = overrides.read(console(), client);
        images.ifPresent(present -> present.addTo(given));
        AdminClient admin = client.get();
        Optional<String> digest = PackageSender.send(admin, console(), local);
        if (digest.isEmpty()) {
            return deployToEarlierRelease(admin, local, given.inQuery(console()));
        }
        SettingWarnings.print(admin, console(), digest::get, overrides.settingKeys());
        String declared = images.map(ImageDeployment::name).or(() -> Optional.ofNullable(name))
                .orElseGet(() -> patiently(() -> admin.call(PackageApi.NAME, new PackageApi.OfPackage(digest.get()))).name());
        boolean named = name != null || !declared.isEmpty();
        String deployment = named ? declared : local.defaultName();
        boolean guessed = images.map(present -> !present.mayReplace()).orElseGet(() -> !named && local.isNameGuessed());
        images.ifPresent(present -> storeImages(present, admin, local));
        if (guessed) {
            refuseToReplace(admin, deployment, local);
        } else if (!staged) {
            lossCheck.run(admin, console(), deployment, digest.get(), given);
        }
        setup = asked.map(conf -> new Setup(this, options(), setupOptions, conf, deployment, digest.get(), local.isSample()));
        setup.ifPresent(Setup::begin);
        AdminClient inProject = asked.isPresent() ? admin() : admin;
        return await(inProject, deployment, submit(inProject, given, deployment, !guessed, digest.get()));
    }

    /** The cloud has checked the package by now. It may drop it while the layers move, so it is offered again. */
    private void storeImages(ImageDeployment resolved, AdminClient admin, LocalPackage local) {
        resolved.storeImages(printsJson() ? console().besideResults() : console());
        PackageSender.send(admin, console(), local);
    }

    private Deployed submit(AdminClient admin, Overrides given, String deployment, boolean replace, String digest) {
        AdminClient patient = createDatabases ? admin.impatient(CREATION_TIMEOUT) : admin;
        try {
            return given.send(console(), createDatabases,
                    (change, body) -> send(patient, ConfigApi.DEPLOY, new ConfigApi.DeployStored(
                            deployment, policy.addTo(change), staged, replace, digest, createDatabases ? true : null, body)),
                    change -> send(admin, UpdateApi.DEPLOY,
                            new UpdateApi.Deploy(deployment, policy.addTo(change), staged, replace, digest)));
        } catch (AdminException e) {
            // After any other failure the deployment may exist.
            if (e.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                setup.ifPresent(Setup::abandon);
            }
            throw e;
        }
    }

    private int await(AdminClient admin, String deployment, Deployed deployed) {
        SettingWarnings.print(console(), deployed);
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
        images.ifPresent(present -> present.printVolumes(told));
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
        String deployment = name != null ? name : local.defaultName();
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

    private static void refuseToReplace(AdminClient admin, String deployment, LocalPackage local) {
        try {
            throw wouldReplace(local.label(), admin.call(DeploymentApi.SHOW, new OfDeployment(deployment)));
        } catch (AdminException e) {
            if (e.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }
}
