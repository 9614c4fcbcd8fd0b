package io.lazuli.fabric.job;

import io.lazuli.kernel.wire.WireMessage;
import java.util.List;

/** What a deployment's {@link JobBook} can be asked. Repeating any of them is harmless. */
public sealed interface JobRequest extends WireMessage {

    /** Adds a run, unless one has this request id. */
    record StartRun(String role, String requestId, List<String> arguments) implements JobRequest {}

    /** Stops the run or its retry. */
    record StopRun(String role, int number) implements JobRequest {}

    /** Changes nothing. */
    record FindRun(String role, int number) implements JobRequest {}

    /** Changes nothing. */
    record ListJobs() implements JobRequest {}
}
