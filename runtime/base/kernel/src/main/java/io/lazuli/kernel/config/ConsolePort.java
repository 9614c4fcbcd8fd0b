package io.lazuli.kernel.config;

/**
 * At which port browsers open the console. It is that of the management API, except for the default one: browsers refuse to
 * connect to 10080, which was the port of the backup program Amanda. A node then serves the same at 10081 too.
 */
public final class ConsolePort {

    private static final int REFUSED_BY_BROWSERS = 10_080;

    private ConsolePort() {}

    public static int of(int adminPort) {
        return adminPort == REFUSED_BY_BROWSERS ? adminPort + 1 : adminPort;
    }
}
