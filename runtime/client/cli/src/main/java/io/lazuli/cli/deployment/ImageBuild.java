package io.lazuli.cli.deployment;

import io.lazuli.api.build.BuildApi;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.Console;

/** A Dockerfile, or a compose file that names some. The cloud builds the images, and the command line then makes the package. */
record ImageBuild(PlannedBuild plan, ImageDeployment images) implements DeploySource.Buildable {

    @Override
    public String preview() {
        return plan.preview() + images.preview();
    }

    /** {@link ImageDeployment#resolve} decides that, because the deployment may be an earlier version of this application. */
    @Override
    public boolean needsFreeName() {
        return false;
    }

    @Override
    public Result build(Overrides given, BuildConfigChange change, Console told) {
        // A wrong reference or name is refused before the build.
        images.resolve();
        BuildApi.Build built = plan.run(given, change, images.secretOfBases(), told);
        images.useBuilt(built.result().images());
        return new Result(built.number(), images.store(plan.request().command().admin(), given, told).orElseThrow());
    }

    @Override
    public ImageApplication.DefaultName target(AdminClient admin, String digest) {
        return images.target(admin, digest);
    }

    @Override
    public void printOutcome(Console told) {
        images.printOutcome(told);
    }
}
