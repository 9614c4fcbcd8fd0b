package io.lazuli.api.network;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Target;
import io.lazuli.api.access.IsolationApi;
import java.util.List;
import java.util.Map;

/** Who may reach what. A destination is an address or a network, perhaps with ports, such as {@code 10.0.0.0/8:443}. */
public final class NetworkApi {

    /** As the only entry of an egress list, it lifts the limit. */
    public static final String ALL = "all";
    /** As the only entry of an egress list or of the public ports, it allows nothing. */
    public static final String NONE = "none";
    /** The topic of a diagnosis that has the {@link Examined} networks. */
    public static final String TOPIC = "networks";

    public static final Endpoint<Empty, Networks> SHOW = Endpoint.get(
            "/network", Permission.READ, Empty.class, Networks.class,
            "Shows who may reach what, for the projects that the caller reads").on(Target.ANY);
    public static final Endpoint<SetEgress, Changed> EGRESS = Endpoint.put(
            "/projects/{project}/network/egress", Permission.OWN, SetEgress.class, Changed.class,
            "Sets what the code of a project may reach outside the cloud");
    public static final Endpoint<Open, Changed> OPEN = Endpoint.post(
            "/projects/{project}/network/opened", Permission.OWN, Open.class, Changed.class,
            "Opens closed destinations to a project, or takes that back");
    public static final Endpoint<Close, Changed> CLOSE = Endpoint.post(
            "/network/closed", Permission.OWN, Close.class, Changed.class,
            "Closes destinations to all projects with their own network, or takes that back");
    public static final Endpoint<SetPublicPorts, Changed> PUBLIC_PORTS = Endpoint.put(
            "/network/public-ports", Permission.OWN, SetPublicPorts.class, Changed.class,
            "Sets the ports that the deployments of all projects may publish");
    public static final Endpoint<GrantPorts, Changed> GRANT_PORTS = Endpoint.put(
            "/projects/{project}/network/public-ports", Permission.OWN, GrantPorts.class, Changed.class,
            "Sets the ports that only the deployments of this project may publish");
    public static final Endpoint<Share, Changed> SHARE = Endpoint.post(
            "/deployments/{name}/roles/{role}/ports/{port}/share", Permission.OWN, Share.class, Changed.class,
            "Opens a private port to another project, or takes that back; the caller must own the deployment's project")
            .on(Target.DEPLOYMENT);

    private NetworkApi() {}

    public record Entries(List<String> entries) {}

    public record SetEgress(
            @InPath @Named(Name.PROJECT) String project, @InBody("Destinations, or one of all and none") Entries body) {}

    public record Open(
            @InPath @Named(Name.PROJECT) String project, @InQuery(fallback = "false") Boolean remove,
            @InBody("Destinations") Entries body) {}

    public record Close(@InQuery(fallback = "false") Boolean remove, @InBody("Destinations") Entries body) {}

    public record SetPublicPorts(@InBody("Ports and ranges such as 2200-2299, or none") Entries body) {}

    public record GrantPorts(
            @InPath @Named(Name.PROJECT) String project, @InBody("Ports and ranges such as 2200-2299, or none") Entries body) {}

    /** @param port a number, or a name that the role declares */
    public record Share(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.ROLE) String role, @InPath String port,
            @InQuery("The other project") @Named(Name.PROJECT) String with, @InQuery(fallback = "false") Boolean remove) {}

    /**
     * @param entries the whole list after the change; for a shared port, the other projects that reach it
     * @param warnings lines for people
     */
    public record Changed(List<String> entries, List<String> warnings) {}

    /**
     * @param publicPorts the ranges that all projects may publish, but for the ports that are granted to one
     * @param closed by an owner; empty for a caller who reads no project. The nodes and {@code metadataServices} are closed too
     */
    public record Networks(
            List<String> publicPorts, List<String> closed, List<String> metadataServices, List<OfProject> projects) {}

    /**
     * @param network whether it has its own. Otherwise its rules hold only for its images
     * @param egress destinations, or one of {@link #ALL} and {@link #NONE}
     * @param roles those that listen in a network of their own, of the current versions
     * @param shared its ports that other projects reach
     * @param received the ports of other projects that it reaches
     * @param publicPorts the ranges that only it may publish; null if it has none
     */
    public record OfProject(
            String name, boolean network, List<String> egress, List<String> opened, List<Listener> roles, List<Shared> shared,
            List<Shared> received, @Omittable List<String> publicPorts) {}

    /**
     * @param host its private name
     * @param web who reaches its HTTP: {@code public}, {@code private}, or {@code none} if it has only TCP ports
     * @param clientNetworks to which its public HTTP is limited; empty for all clients
     * @param anyPort whether its deployment reaches all its TCP ports
     * @param aliases its further names within its deployment
     */
    public record Listener(
            String deployment, String role, String host, String web, List<String> clientNetworks, Map<String, Integer> ports,
            List<Published> published, boolean anyPort, List<String> aliases) {

        public Listener {
            // An older node sends none.
            aliases = aliases == null ? List.of() : List.copyOf(aliases);
        }
    }

    /**
     * @param name of the declared port
     * @param proxyProtocol its version; 0 for none
     * @param tlsHost empty unless the edge ends TLS
     */
    public record Published(String name, int port, int proxyProtocol, String tlsHost, List<String> clientNetworks) {}

    /** @param host the private name of the role */
    public record Shared(String host, int port, String with) {}

    /**
     * @param projects how many have their own network
     * @param faults what keeps those from working
     * @param notes what an owner may have meant
     */
    public record Examined(int projects, List<IsolationApi.Finding> faults, List<IsolationApi.Finding> notes) {}
}
