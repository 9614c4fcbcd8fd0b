package io.lazuli.host.packages;

import io.lazuli.spec.instance.InstanceKey;

/**
 * One run of an instance's code.
 *
 * @param generation of the instance
 * @param run counts from 1 in each generation on a node
 */
public record CodeRun(InstanceKey key, long generation, long run) {

    /** As stack traces show it. */
    @Override
    public String toString() {
        return key + "#" + run;
    }
}
