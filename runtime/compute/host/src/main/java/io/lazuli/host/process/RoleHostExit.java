package io.lazuli.host.process;

import io.lazuli.spec.agent.Exits;

/**
 * What the end of a role host means to people.
 *
 * @param memoryMib the role's {@code memory}
 * @param heapMib more than that where the host has the sum of its deployment's roles
 */
record RoleHostExit(int memoryMib, int heapMib) {

    /** @param lacking what followed {@link Exits#OUT_OF_MEMORY_WORDS}; empty if the JVM has not printed them */
    String describe(int code, String lacking) {
        if (code != Exits.OUT_OF_MEMORY_CODE || lacking.isEmpty()) {
            return "the role host " + Exits.describe(code);
        }
        if (lacking.contains("Metaspace") || lacking.contains("class space")) {
            return "out of memory: raise -XX:MaxMetaspaceSize in lazuli.host.role-host.jvm-options";
        }
        return Exits.outOfMemory(lacking, memoryMib)
                + (heapMib == memoryMib ? "" : "; the heap, as the sum of the roles, was " + heapMib + " MiB");
    }
}
