package io.lazuli.systemtest.api;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.fabric.api.Tenure;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.shell.service.ShellRoutes;
import io.lazuli.spec.agent.RunResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.Address;

/** Every role takes shells, which never answer. */
final class ScriptedShells {

    private ScriptedShells() {}

    /** It has a script of its own, because the request id of a run is random. */
    static ShellRoutes routes() {
        Script script = new Script();
        RunCause cause = new RunCause(JobService.Trigger.INTERACTIVE, "id", List.of("sh"), 1, 0, 0);
        RunInfo run = new RunInfo("web", 7, cause, 1, RunResult.PENDING, Optional.empty(), 0, 0, 0);
        FabricService fabric = script.fake(FabricService.class, Map.of(
                "jobs", script.fake(JobService.class, Map.of("startInteractive", run)),
                "locate", new FabricService.InstanceLocation(new Address("pekko", "test"), Tenure.implied(1), List.of(1L))));
        return new ShellRoutes(fabric, FormatLevel.at(FormatLevel.BUILDS),
                (target, terminal) -> CompletableFuture.completedStage(new ScriptedPorts.Echo()));
    }
}
