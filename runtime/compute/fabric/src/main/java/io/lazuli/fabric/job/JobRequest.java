package io.lazuli.fabric.job;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.role.SecretRef;
import java.util.List;
import java.util.Map;

/** What a deployment's {@link JobCoordinator} can be asked. Repeating any of them is harmless. */
public sealed interface JobRequest extends WireMessage {

    /**
     * Adds a run, unless one has this request id. It gets these secrets beside those of its role.
     *
     * @param instance whose volumes it uses
     * @param interactive only from the format level {@code BUILDS} on, because an earlier node would run the job itself
     */
    record StartRun(String role, String requestId, List<String> arguments, Map<String, SecretRef> secrets, int instance,
            boolean interactive) implements JobRequest {
        public StartRun {
            // A node of an earlier version sends none.
            secrets = secrets == null ? Map.of() : Map.copyOf(secrets);
        }

        public StartRun(String role, String requestId, List<String> arguments, Map<String, SecretRef> secrets, int instance) {
            this(role, requestId, arguments, secrets, instance, false);
        }

        public StartRun(String role, String requestId, List<String> arguments) {
            this(role, requestId, arguments, Map.of(), 0);
        }
    }

    /** Stops the run or its retry. */
    record StopRun(String role, int number) implements JobRequest {}

    /** Changes nothing. */
    record FindRun(String role, int number) implements JobRequest {}

    /** Changes nothing. */
    record ListJobs() implements JobRequest {}
}
