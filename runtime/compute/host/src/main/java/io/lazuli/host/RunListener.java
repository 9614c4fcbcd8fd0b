package io.lazuli.host;

import io.lazuli.spec.instance.InstanceSpec;

/** Is told when the code of an instance or of a job's run starts and ends on this node. Called by actors; it must not block. */
@FunctionalInterface
public interface RunListener {

    /** Returns what is run when the code has ended, perhaps more than once. */
    Runnable started(InstanceSpec spec);
}
