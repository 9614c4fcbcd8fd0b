package io.lazuli.cli.deployment;

import io.lazuli.api.Name;
import io.lazuli.api.build.BuildApi;
import io.lazuli.api.fabric.BuildConfig;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.BuildNeed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.packing.RoleFinder;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.recipe.Recipes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** What {@code deploy} or {@code diff} names, and how it becomes a package: as it is, with images, or by a build. */
final class Application implements AutoCloseable {

    private final CloudCommand command;
    private final Console console;
    private final Request request;
    private final BuildFlags flags;
    private final BuildSupport cloud;
    private Optional<SourceFolder> folder = Optional.empty();
    private Optional<ImageDeployment> images = Optional.empty();
    private Optional<PlannedBuild> build = Optional.empty();
    private ProcfileRules rules = ProcfileRules.PLAIN;
    private BuildConfigChange change = BuildConfigChange.NONE;
    private boolean couldBeBuilt;

    /** @param name null unless the command gives one */
    record Request(ImageFlags.Arguments given, String name, ImageFlags imageFlags, BuildFlags buildFlags,
            OverrideOptions overrides, Map<String, String> environment) {}

    /** @param digest of the stored package */
    record Built(int number, String digest) {}

    /** Changes nothing. @param mayBeOffline as for {@link BuildSupport} */
    Application(CloudCommand command, Request request, boolean mayBeOffline) {
        this.command = command;
        this.console = command.console();
        this.request = request;
        this.flags = request.buildFlags();
        this.cloud = new BuildSupport(command, mayBeOffline);
        flags.check();
        try {
            change = LocalPackage.packing(label(), this::plan);
        } catch (AdminException | CliException e) {
            close();
            throw e;
        }
    }

    /** Returns what the deployment is to remember. */
    private BuildConfigChange plan() throws IOException, PackingException {
        Optional<ImageApplication> found = ImageApplication.find(request, console);
        found.ifPresent(this::use);
        if (found.orElse(null) instanceof ComposeApplication compose && !compose.builds().isEmpty()) {
            build = Optional.of(
                    PlannedBuild.ofCompose(givenName().orElseGet(compose::defaultName), compose, request.environment()));
        } else if (found.isEmpty() && LocalPackage.isOwnPath(label())) {
            folder = SourceFolder.open(Path.of(label()), LocalPackage.scratch(), request.environment());
        }
        if (folder.isPresent()) {
            planFolder(folder.get());
        } else if (found.orElse(null) instanceof ImageFolder withImages && !flags.declinesBuild()) {
            withImages.refuseBuildCommand();
        }
        refuseIdleFlags(found.orElse(null) instanceof ComposeApplication);
        if (build.isPresent() || flags.needsSupport()) {
            cloud.require();
        }
        BuildConfigChange wanted = flags.change(folder.isPresent() && build.isPresent());
        return wanted.equals(BuildConfigChange.NONE) || cloud.isSupported() ? wanted : BuildConfigChange.NONE;
    }

    private void planFolder(SourceFolder source) throws IOException, PackingException {
        if (!source.outline().isFile(SourceFolder.DOCKERFILE)) {
            refuseImageFlags();
        }
        Optional<ImageApplication.DefaultName> target = request.name() == null ? defaultName(source) : givenName();
        BuildConfig remembered = target.map(known -> remembered(source, known.name())).orElse(BuildConfig.NONE);
        rules = flags.rules(remembered);
        BuildNeed need = flags.declinesBuild() ? BuildNeed.NONE
                : flags.asksForBuild() || remembered.build() ? BuildNeed.REQUIRED : Recipes.needOf(source);
        if (need == BuildNeed.REQUIRED && (remembered.build() || cloud.isSupported())) {
            planBuild(source, target.orElseGet(() -> LocalPackage.defaultName(Path.of(label()))), remembered);
        } else {
            // A hint is not worth the failure of a deploy.
            couldBeBuilt = need == BuildNeed.OPTIONAL && new BuildSupport(command, true).isSupported();
            source.close();
        }
    }

    /** A fault of the folder is named before the lack of a cloud. */
    private BuildConfig remembered(SourceFolder source, String deployment) {
        try {
            return cloud.remembered(deployment);
        } catch (CliException unreachable) {
            if (flags.declinesBuild()
                    || (!flags.asksForBuild()
                            && LocalPackage.packing(label(), () -> Recipes.needOf(source)) != BuildNeed.REQUIRED)) {
                pack().close();
            }
            throw unreachable;
        }
    }

    private void planBuild(SourceFolder source, ImageApplication.DefaultName target, BuildConfig remembered)
            throws IOException, PackingException {
        if (!flags.asksForBuild() && !remembered.build()) {
            console.note("The folder needs a build. The deployment remembers that until --no-build.");
            RoleFinder.composeAdvice(source.outline()).ifPresent(advice -> console.note("lazuli: warning: " + advice));
        }
        if (flags.declinesHeroku()) {
            console.note("lazuli: warning: a folder that is built has Heroku's rules in spite of --no-heroku");
        }
        build = Optional.of(PlannedBuild.ofFolder(target, source, flags.command(remembered)));
        if (!build.get().dockerfiles().isEmpty()) {
            use(new DockerfileApplication(target, source, request.imageFlags(), request.given(), console));
        }
    }

    private void use(ImageApplication application) {
        images = Optional.of(new ImageDeployment(application, request.imageFlags().registrySecret, command));
    }

    private Optional<ImageApplication.DefaultName> givenName() {
        return Optional.ofNullable(request.name()).map(name -> new ImageApplication.DefaultName(name, false));
    }

    /** Empty if the folder's name gives none. A jar in it may still have one. */
    private Optional<ImageApplication.DefaultName> defaultName(SourceFolder source) throws IOException, PackingException {
        try {
            return Optional.of(source.declaredName().filter(name -> name.matches(Name.DEPLOYMENT.pattern()))
                    .map(name -> new ImageApplication.DefaultName(name, false))
                    .orElseGet(() -> LocalPackage.defaultName(Path.of(label()))));
        } catch (CliException noName) {
            return Optional.empty();
        }
    }

    private void refuseIdleFlags(boolean compose) {
        if (images.isEmpty()) {
            refuseImageFlags();
        }
        boolean needsFolder =
                flags.asksForHeroku() || (compose ? flags.command(BuildConfig.NONE).isPresent() : flags.asksForBuild());
        if (needsFolder && folder.isEmpty()) {
            throw new CliException((flags.asksForHeroku() ? "--heroku" : compose ? "--build-command" : "a build")
                    + " is only for a folder that names no images, or an archive of one, and '" + label() + "' is neither");
        }
        if (flags.noCache() && build.isEmpty() && !flags.asksForBuild()) {
            throw new CliException("--no-cache is only for a build; add --build");
        }
    }

    private void refuseImageFlags() {
        request.imageFlags().refuseThoseOfImage(request.given(), "one image, and '" + label() + "' "
                + (LocalPackage.isOwnPath(label()) ? "is no archive of one, and no Dockerfile of it is built"
                        : "is no file; write --image REFERENCE [-- COMMAND] for one of a registry"));
    }

    String label() {
        return Objects.requireNonNullElse(request.given().source(), request.imageFlags().image);
    }

    Optional<ImageDeployment> images() {
        return images;
    }

    Optional<PlannedBuild> plannedBuild() {
        return build;
    }

    BuildConfigChange change() {
        return change;
    }

    /** Whether the cloud makes the package, so that there is nothing to {@link #pack}. */
    boolean isPackedByBuild() {
        return build.isPresent() && images.isEmpty();
    }

    /** Runs the planned build, and fails unless that succeeds. */
    Built runBuild(Overrides given, Console told) {
        PlannedBuild planned = build.orElseThrow();
        // A wrong reference or name is refused before the build.
        images.ifPresent(present -> present.resolve(request.name()));
        BuildApi.Order order = new BuildApi.Order(UUID.randomUUID().toString(), planned.commitText(), planned.dockerfiles(),
                flags.noCache(), images.map(ImageDeployment::secretOfBases).orElse(""), given.body().withBuild(change, null),
                given.unset());
        BuildApi.Build built = LocalPackage.packing(label(), () -> planned.run(command.admin(), told, order));
        if (images.isEmpty()) {
            return new Built(built.number(), built.result().packageDigest());
        }
        images.get().useBuilt(built.result().images());
        try (LocalPackage local = pack()) {
            return new Built(built.number(), store(command.admin(), local, given, told).orElseThrow());
        }
    }

    /** As {@link PackageSender#send}, with the images. It adds what goes beside the package to the overrides. */
    Optional<String> store(AdminClient admin, LocalPackage local, Overrides given, Console told) {
        images.ifPresent(present -> present.addTo(given));
        Optional<String> digest = PackageSender.send(admin, console, local);
        images.ifPresent(present -> {
            present.storeImages(told);
            // The cloud may drop the package while the layers move.
            PackageSender.send(admin, console, local);
        });
        return digest;
    }

    LocalPackage pack() {
        LocalPackage local = images.isPresent() ? images.get().pack(request.name()) : LocalPackage.open(label(), rules, console);
        if (couldBeBuilt) {
            console.note("It is deployed as it is. With --build the cloud would build it from its source.");
        }
        return local;
    }

    /** The {@code service.conf}, as far as it is known without a build. */
    String preview() {
        build.ifPresent(planned -> planned.source().notes().forEach(console::note));
        String head = build.map(planned -> "# The cloud would build " + planned.summary() + ".\n").orElse("");
        return head + LocalPackage.packing(label(), () -> {
            if (isPackedByBuild()) {
                return folder.orElseThrow().serviceConf().orElse("# The roles are found in the result.");
            }
            if (images.isPresent()) {
                return images.get().preview(request.name());
            }
            try (LocalPackage local = pack()) {
                return Packer.serviceConf(local.file())
                        .orElse("# The package has no service.conf, so the cloud gives it the role of its kind.");
            }
        });
    }

    @Override
    public void close() {
        images.ifPresent(ImageDeployment::close);
        try {
            if (folder.isPresent()) {
                folder.get().close();
            }
        } catch (IOException e) {
            throw new CliException("cannot close " + label() + ": " + e.getMessage());
        }
    }
}
