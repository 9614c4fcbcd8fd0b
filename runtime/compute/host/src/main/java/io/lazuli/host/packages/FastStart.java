package io.lazuli.host.packages;

import java.util.List;

/** The JVM options that make both role hosts and servlet containers start quickly. */
public final class FastStart {

    /** The launcher sets it to the JVM option for the archive of role hosts. A JVM ignores an archive that does not fit. */
    public static final String SHARING_PROPERTY = "lazuli.role-host-sharing";
    /** Five times the defaults: code that runs only at the start is not worth compiling. */
    public static final List<String> LATE_COMPILATION = List.of(
            "-XX:Tier3InvocationThreshold=1000", "-XX:Tier3MinInvocationThreshold=500", "-XX:Tier3CompileThreshold=10000");

    private FastStart() {}
}
