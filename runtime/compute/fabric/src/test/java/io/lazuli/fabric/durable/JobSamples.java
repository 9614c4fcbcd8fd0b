package io.lazuli.fabric.durable;

import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.job.JobCoordinatorState;
import io.lazuli.fabric.job.JobEvent;
import io.lazuli.fabric.job.JobRun;
import io.lazuli.fabric.job.ScheduleCursor;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.LogTail;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** The records in the golden files of jobs, with their manifests. */
final class JobSamples {

    private JobSamples() {}

    static Stream<Arguments> records() {
        RoleSpec role = new RoleSpec("report", RoleKind.JOB, "a.B", Isolation.SERVICE, 64, 5, Map.of(), 0, new RoleOptions(
                List.of(), "", 0, 0, List.of(), true, 4, 1, new JobOptions("@daily", "Europe/Berlin", 2, true, 9_000)));
        JobRun run = new JobRun(
                7, role, "ab", new JobService.RunCause(JobService.Trigger.MANUAL, "r", List.of("ü"), 3, 100, 6), 2,
                Optional.of(new JobRun.Start(11, new NodeId("node-1"), "runner", 200)),
                new RunResult(RunResult.State.FAILED, 1, "bad"), new LogTail("x\n", 25), 300);
        Map<String, ScheduleCursor> cursors = Map.of("report", new ScheduleCursor("@daily", "Europe/Berlin", 400));
        return Stream.of(
                Arguments.of("jobs-claimed/1", new JobEvent.Claimed(4)),
                Arguments.of("job-run-saved/1", new JobEvent.RunSaved(run)),
                Arguments.of("job-run-forgotten/1", new JobEvent.RunForgotten(7)),
                Arguments.of("job-cursors-moved/1", new JobEvent.CursorsMoved(cursors)),
                Arguments.of("jobs-cleared/1", new JobEvent.Cleared()),
                Arguments.of("jobs/1", new JobCoordinatorState(12, 4, 8, List.of(run), cursors)));
    }
}
