package io.lazuli.api.certs;

import java.util.List;

/**
 * Where visitors arrive at the ports 80 and 443, as an edge node tells the doctor.
 *
 * @param domain empty if the cloud has none
 * @param virtualIp empty if there is none
 * @param ingressPort to which the machines forward both ports
 * @param edges empty if the cloud does not use these ports
 * @param hosts a sample of the cloud's own names and of those of applications
 * @param unsampled how many further hosts there are
 */
public record Entrance(String domain, String virtualIp, int ingressPort, List<Edge> edges, List<Host> hosts, int unsampled) {

    /** Of the diagnosis. */
    public static final String TOPIC = "entrance";
    public static final Entrance NONE = new Entrance("", "", 0, List.of(), List.of(), 0);

    /** @param addresses its {@code lazuli.node.host}, which may be a name, and then the addresses of its machine */
    public record Edge(String node, List<String> addresses) {

        public String host() {
            return addresses.getFirst();
        }
    }

    /** @param ordered whether ACME should give it a certificate */
    public record Host(String name, boolean ordered) {}
}
