package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import java.util.ArrayList;
import java.util.List;

/** Tells the private names and public ports of a deployment. */
public final class PortsText {

    private PortsText() {}

    /** One line for each address. It begins with the name of the role. */
    public static List<String> of(Deployment deployment) {
        List<String> lines = new ArrayList<>();
        for (Deployment.Role role : deployment.roles()) {
            if (role.privateUrl() != null) {
                lines.add(role.name() + ": " + role.privateUrl() + " (private)");
            }
            if (role.ports() != null) {
                role.ports().forEach(port ->
                        lines.add(role.name() + ": " + port.privateAddress() + " (" + port.name() + ", " + reach(port) + ")"));
            }
        }
        return lines;
    }

    private static String reach(Deployment.DeclaredPort port) {
        if (port.publicHost() != null) {
            return port.tlsHost() == null ? "public at " + port.publicHost() + ":" + port.publicPort()
                    : "public at " + port.tlsHost() + ":" + port.publicPort() + ", with TLS";
        }
        return port.publicPort() == null ? "private" : "public at port " + port.publicPort() + " of each edge machine"
                + (port.tlsHost() == null ? "" : ", with TLS for " + port.tlsHost());
    }
}
