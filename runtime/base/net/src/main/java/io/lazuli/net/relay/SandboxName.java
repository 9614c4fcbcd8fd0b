package io.lazuli.net.relay;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says which HTTP server of a sandbox a caller wants. Relays pass its text on unread, in the place of the deployment's name. So a
 * connection to an endpoint is HTTP to them, and not one to a TCP port.
 *
 * @param endpointPort {@link #MAIN_PORT}, or the port of an endpoint inside the sandbox
 */
public record SandboxName(String deployment, int endpointPort) {

    /** Stands for the role's own HTTP port. */
    public static final int MAIN_PORT = -1;

    private static final Pattern WITH_PORT = Pattern.compile("(.*):([0-9]{1,5})");

    /** Any other text counts as the name of a deployment. */
    public static SandboxName parse(String text) {
        Matcher parts = WITH_PORT.matcher(text);
        return parts.matches() ? new SandboxName(parts.group(1), Integer.parseInt(parts.group(2)))
                : new SandboxName(text, MAIN_PORT);
    }

    /** Such as {@code shop} or {@code shop:9001}. */
    public String text() {
        return endpointPort == MAIN_PORT ? deployment : deployment + ":" + endpointPort;
    }
}
