package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code lazuli resume}. */
@Command(name = "resume", description = "Lets a paused update go on, or follows one that is under way.")
public final class ResumeCommand extends UpdateCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Override
    public Integer call() {
        return update(name, UpdateApi.RESUME, new OfDeployment(name));
    }
}
