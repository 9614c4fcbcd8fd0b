package io.lazuli.shell.session;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import java.util.List;

/** The command that a compute node is asked for. */
public sealed interface ShellRequest {

    /** The command of an interactive run. */
    record Attach(InstanceKey run, long generation, String project) implements ShellRequest {}

    /** A command beside an instance. The name may have changed hands since the caller was admitted, so the node compares. */
    record Exec(InstanceKey instance, String project, long tenure, List<Long> generations, List<String> command)
            implements ShellRequest {

        boolean admits(InstanceSpec spec) {
            return spec.tenancy().project().equals(project) && spec.tenure() == tenure && generations.contains(spec.generation());
        }
    }
}
