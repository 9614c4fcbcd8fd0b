package io.lazuli.cli.deployment;

import io.lazuli.api.build.BuildApi;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.recipe.BuildPlan;
import java.util.List;

/** A folder that the cloud builds with a recipe or a command. The cloud also packs the result. */
record FolderBuild(PlannedBuild plan, SourceFolder folder) implements DeploySource.Buildable {

    @Override
    public String preview() {
        return plan.preview() + LocalPackage.packing(label(), folder::serviceConf).orElse("# The roles are found in the result.");
    }

    @Override
    public Result build(Overrides given, BuildConfigChange change, Console told) {
        RecipeSecrets.addTo(given, plan.recipe().map(BuildPlan::secrets).orElse(List.of()), plan.target().name(),
                plan.request().command().admin(), told);
        BuildApi.Build built = plan.run(given, change, "", told);
        return new Result(built.number(), built.result().packageDigest());
    }
}
