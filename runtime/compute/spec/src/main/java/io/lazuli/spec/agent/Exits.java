package io.lazuli.spec.agent;

import java.util.Map;
import java.util.Set;

/** Words for the end of a role host or a program. The cause and the key to change come first. */
public final class Exits {

    /** Under {@code -XX:+ExitOnOutOfMemoryError} HotSpot prints this and what it lacks. */
    public static final String OUT_OF_MEMORY_WORDS = "Terminating due to java.lang.OutOfMemoryError: ";
    /** What HotSpot exits with then. Any program can exit with this code. */
    public static final int OUT_OF_MEMORY_CODE = 3;
    /** In place of an exit code, for code that has not ended by itself. */
    public static final int NO_CODE = -1;

    /** The JDK and shells give a signal as this plus its number. An exit with such a code looks the same. */
    private static final int SIGNAL_BASE = 128;
    /** Those that have the same number on Linux and macOS. */
    private static final Map<Integer, String> SIGNALS = Map.of(
            1, "SIGHUP", 2, "SIGINT", 3, "SIGQUIT", 4, "SIGILL", 6, "SIGABRT", 8, "SIGFPE", 9, "SIGKILL", 11, "SIGSEGV",
            13, "SIGPIPE", 15, "SIGTERM");

    /** SIGHUP, SIGINT and SIGTERM. */
    private static final Set<Integer> STOP_SIGNALS = Set.of(1, 2, 15);

    private Exits() {}

    /** Whether a process with this exit code may have been asked to end. */
    public static boolean isStopSignal(int code) {
        return STOP_SIGNALS.contains(code - SIGNAL_BASE);
    }

    /** A JVM that has begun to end takes no more hooks. */
    public static boolean thisJvmIsEnding() {
        Thread hook = new Thread(() -> { }, "not-ending");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            Runtime.getRuntime().removeShutdownHook(hook);
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    /** To follow a subject such as "the program". */
    public static String describe(int code) {
        String signal = SIGNALS.get(code - SIGNAL_BASE);
        return signal == null
                ? "exited with code " + code
                : "ended with code " + code + ", by " + signal + " or by its own exit";
    }

    /** @param lacking what followed {@link #OUT_OF_MEMORY_WORDS} */
    public static String outOfMemory(String lacking, int memoryMib) {
        return "out of memory: raise 'memory' in service.conf, now " + memoryMib + " MiB (" + lacking + ")";
    }
}
