package io.lazuli.host.process;

/**
 * What the end of a role host means to people.
 *
 * @param memoryMib the role's {@code memory}
 * @param heapMib more than that where the host has the sum of its deployment's roles
 */
record RoleHostExit(int memoryMib, int heapMib) {

    /** Under {@code -XX:+ExitOnOutOfMemoryError} HotSpot prints this and what it lacks, and exits with the code below. */
    static final String OUT_OF_MEMORY_WORDS = "Terminating due to java.lang.OutOfMemoryError: ";

    private static final int OUT_OF_MEMORY = 3;
    /** A process that a signal has ended has this code plus the signal's number. */
    private static final int SIGNALS = 128;
    private static final int MAX_SIGNAL = 64;
    private static final int SIGABRT = 6;
    private static final int SIGKILL = 9;

    /** @param lacking what followed {@link #OUT_OF_MEMORY_WORDS}; empty if the JVM has not printed them */
    String describe(int code, String lacking) {
        if (code == OUT_OF_MEMORY && !lacking.isEmpty()) {
            return "the role host ran out of memory (" + lacking + "); " + remedy(lacking);
        }
        int signal = code - SIGNALS;
        if (signal > 0 && signal <= MAX_SIGNAL) {
            return switch (signal) {
                case SIGABRT -> "the role host crashed (signal " + signal + ")";
                case SIGKILL -> "the role host was killed (signal " + signal + ")";
                default -> "the role host ended by signal " + signal;
            };
        }
        return "the role host exited with code " + code;
    }

    private String remedy(String lacking) {
        if (lacking.contains("Metaspace") || lacking.contains("class space")) {
            return "raise -XX:MaxMetaspaceSize in lazuli.host.role-host.jvm-options";
        }
        return "raise 'memory' in service.conf, now " + memoryMib + " MiB"
                + (heapMib == memoryMib ? "" : " (the heap, as the sum of the roles, was " + heapMib + " MiB)");
    }
}
