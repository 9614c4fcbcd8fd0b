package io.lazuli.gateway.routing;

import io.lazuli.kernel.AddressRange;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which role takes which requests. A table does not change; its successor takes its upstreams over. */
public final class RouteTable {

    /** Where a gateway says who it is. */
    public static final String IDENTITY_PATH = "/.lazuli/gateway";
    /** Below the prefix of a role with sign-in, the gateway answers this path and those below it. */
    public static final String AUTH_PATH = "/.auth";
    /** Ends the key of a staged role. */
    private static final String STAGED = "/staged";

    /**
     * @param strippedPrefix the start of the path that the role does not get; mostly empty
     * @param routePrefix of the route that takes the request
     * @param endpoint of the role that has this route; empty for the role's own port
     */
    public record Match(ServedRole role, String strippedPrefix, String routePrefix, String endpoint) {}

    /** A public port, and the role that has it. */
    public record Published(WebRoleInfo role, PublicPort port) {}

    private record Entry(String prefix, Match match) {

        boolean takes(String path) {
            return prefix.equals(Route.ALL_PATHS)
                    || path.startsWith(prefix) && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/');
        }
    }

    private final String cloudDomain;
    private final Set<String> ownHosts;
    private final Predicate<String> isCloudName;
    /** Also those that lead nowhere now. It is filled only if a wildcard has the cloud's domain. */
    private final Set<String> defaultNames = new HashSet<>();
    private final Map<String, ServedRole> roles = new TreeMap<>();
    /** By the same names as the roles. */
    private final Map<String, ServedRole> rolesByEndpoint = new HashMap<>();
    /** How staged instances name their deployment below {@link RoleNetwork#ROLES_PATH}. */
    private final Set<String> stagedCallers = new HashSet<>();
    /** Longest prefix first; equal ones in the order in which their roles were listed. */
    private final Map<String, List<Entry>> entriesByHost = new HashMap<>();
    /** Also those that are no longer listed, while they have requests. */
    private final Map<Upstream.Id, Upstream> upstreams = new HashMap<>();
    private final Map<String, String> rolesByAlias = new HashMap<>();
    private final Map<Integer, Published> published = new HashMap<>();
    private final Map<List<String>, List<AddressRange>> parsedNetworks = new ConcurrentHashMap<>();

    /**
     * An empty table.
     *
     * @param ownHosts under which roles call this gateway
     */
    public RouteTable(String cloudDomain, Collection<String> ownHosts) {
        this(cloudDomain, ownHosts, host -> false);
    }

    /** @param isCloudName tells the hosts of the cloud itself, which no wildcard takes; called on event loops */
    public RouteTable(String cloudDomain, Collection<String> ownHosts, Predicate<String> isCloudName) {
        this.isCloudName = isCloudName;
        this.cloudDomain = cloudDomain.toLowerCase(Locale.ROOT);
        this.ownHosts = ownHosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    /** The next table. Instances that it withdraws get no more requests through this table either. */
    public RouteTable update(List<WebRoleInfo> infos, List<WebInstance> instances, long nowNanos) {
        return update(infos, instances, instance -> false, nowNanos);
    }

    /** The same where some instances are behind the TLS relay of another node. */
    public RouteTable update(
            List<WebRoleInfo> infos, List<WebInstance> instances, Predicate<WebInstance> relayed, long nowNanos) {
        RouteTable next = new RouteTable(cloudDomain, ownHosts, isCloudName);
        handUpstreamsTo(next, instances, relayed, nowNanos);
        Map<String, List<WebInstance>> instancesByRole = instances.stream()
                .collect(Collectors.groupingBy(instance -> name(instance.key().deployment(), instance.key().role())));
        for (WebRoleInfo info : infos) {
            List<WebInstance> own = instancesByRole.getOrDefault(name(info.deployment(), info.role()), List.of()).stream()
                    .filter(instance -> info.roleGenerations().isEmpty() || rank(info, instance) >= 0).toList();
            List<Upstream> ready = preferred(info, own).filter(instance -> instance.port() > 0)
                    .map(instance -> next.upstreams.get(Upstream.Id.of(instance))).filter(Upstream::ready).distinct().toList();
            next.roles.put(name(info), role(info).update(info, own, ready, nowNanos));
            info.exposure().aliases().forEach(
                    alias -> next.rolesByAlias.putIfAbsent(name(info.deployment(), alias.toLowerCase(Locale.ROOT)), info.role()));
            if (info.staged()) {
                info.roleGenerations().forEach(
                        generation -> next.stagedCallers.add(info.deployment() + RoleNetwork.CALLER_MARK + generation));
            } else if (info.exposure().hasOwnNetwork()) {
                info.exposure().options().published()
                        .forEach(port -> next.published.putIfAbsent(port.port(), new Published(info, port)));
            }
        }
        infos.forEach(info -> next.addRoutes(next.role(info)));
        next.reserveDefaultNames(infos);
        next.entriesByHost.values().forEach(RouteTable::reserveAuthPaths);
        next.entriesByHost.values().forEach(entries -> entries.sort(Comparator.comparingInt(entry -> -entry.prefix().length())));
        return next;
    }

    /** A new copy gets no requests while the old one serves, because it has yet to prove healthy. */
    private static Stream<WebInstance> preferred(WebRoleInfo info, List<WebInstance> own) {
        Map<InstanceKey, Integer> best = own.stream().filter(instance -> instance.state() == InstanceState.READY)
                .collect(Collectors.toMap(WebInstance::key, instance -> rank(info, instance), Math::min));
        return own.stream().filter(instance -> rank(info, instance) <= best.getOrDefault(instance.key(), Integer.MAX_VALUE));
    }

    private static int rank(WebRoleInfo info, WebInstance instance) {
        return info.roleGenerations().indexOf(instance.roleGeneration());
    }

    private void handUpstreamsTo(RouteTable next, List<WebInstance> instances, Predicate<WebInstance> relayed, long nowNanos) {
        Map<Upstream.Id, WebInstance> listed = instances.stream().filter(instance -> instance.port() > 0)
                .collect(Collectors.toMap(Upstream.Id::of, instance -> instance,
                        BinaryOperator.minBy(Comparator.comparing(instance -> Upstream.Availability.of(instance.state())))));
        listed.forEach((id, instance) -> {
            Upstream upstream = upstreams.containsKey(id) ? upstreams.get(id)
                    : new Upstream(instance, relayed.test(instance), nowNanos);
            upstream.list(instance, nowNanos);
            next.upstreams.put(id, upstream);
        });
        upstreams.forEach((id, upstream) -> {
            if (!listed.containsKey(id)) {
                upstream.stand(Upstream.Availability.LOST, nowNanos);
                if (upstream.requests() > 0) {
                    upstream.noteSuccessorAmong(instances);
                    next.upstreams.put(id, upstream);
                }
            }
        });
    }

    private void addRoutes(ServedRole role) {
        addRoutes(role.info(), role, "");
        role.info().endpoints().forEach(endpoint -> {
            rolesByEndpoint.putIfAbsent(name(endpoint), role);
            addRoutes(endpoint, role, endpoint.role());
        });
    }

    private void addRoutes(WebRoleInfo addressed, ServedRole role, String endpoint) {
        for (Route route : addressed.allRoutes(cloudDomain)) {
            entriesByHost.computeIfAbsent(route.host().toLowerCase(Locale.ROOT), host -> new ArrayList<>())
                    .add(new Entry(route.pathPrefix(), new Match(role, "", route.pathPrefix(), endpoint)));
        }
    }

    private void reserveDefaultNames(List<WebRoleInfo> infos) {
        if (entriesByHost.containsKey("*." + cloudDomain)) {
            infos.stream().flatMap(WebRoleInfo::andEndpoints).flatMap(info -> Stream.of(info.role(), RoleSpec.MAIN_ROLE)
                            .map(role -> new WebRoleInfo(info.deployment(), role, List.of(), "")))
                    .flatMap(info -> Stream.of(info, info.asStaged()))
                    .forEach(info -> defaultNames.add(info.label() + "." + cloudDomain));
        }
    }

    /** Those of the host itself, or else those of its wildcard. Null if no route has the host. */
    private List<Entry> entriesAt(String host) {
        List<Entry> exact = entriesByHost.get(host);
        if (exact != null) {
            return exact;
        }
        List<Entry> ofWildcard = entriesByHost.get(Route.wildcardFor(host));
        return ofWildcard == null || ownHosts.contains(host) || defaultNames.contains(host) || isCloudName.test(host)
                ? null : ofWildcard;
    }

    /** Such a route would get the codes with which browsers sign in to another role of its host. */
    private static void reserveAuthPaths(List<Entry> entries) {
        if (entries.stream().anyMatch(entry -> !entry.match().role().signIn().isEmpty())) {
            entries.removeIf(entry -> (entry.prefix() + "/").contains(AUTH_PATH + "/"));
        }
    }

    /** Null if no role takes the request. */
    public Match match(String host, String path) {
        List<Entry> entries = entriesAt(host);
        boolean byName = path.startsWith(RoleNetwork.ROLES_PATH);
        if (entries == null || (byName || path.equals(IDENTITY_PATH)) && namesGateway(host)) {
            return byName ? matchByName(path) : null;
        }
        for (Entry entry : entries) {
            if (entry.takes(path)) {
                return entry.match();
            }
        }
        return null;
    }

    private Match matchByName(String path) {
        String[] segments = path.substring(RoleNetwork.ROLES_PATH.length()).split("/", 3);
        if (segments.length < 2) {
            return null;
        }
        String deployment = segments[0].split(RoleNetwork.CALLER_MARK, 2)[0];
        String name = name(deployment, segments[1]) + (stagedCallers.contains(segments[0]) ? STAGED : "");
        ServedRole named = roles.get(name);
        ServedRole role = named != null ? named : rolesByEndpoint.get(name);
        return role == null ? null : new Match(role, RoleNetwork.ROLES_PATH + name(segments[0], segments[1]), Route.ALL_PATHS,
                named != null ? "" : segments[1]);
    }

    /** Whether the gateway serves its own paths under this host. No route has an IPv6 address. */
    public boolean namesGateway(String host) {
        return entriesAt(host) == null || ownHosts.contains(host) || NetUtil.isValidIpV4Address(host);
    }

    /** The role of this name; without instances if the table does not have it. */
    public ServedRole role(WebRoleInfo info) {
        ServedRole role = roles.get(name(info));
        return role != null ? role : ServedRole.withoutInstances(info);
    }

    /** The role of the running version. */
    public Optional<ServedRole> find(String deployment, String role) {
        return Optional.ofNullable(roles.get(name(deployment, role)));
    }

    /** For a caller of the same deployment. A staged one gets the staged role, if there is one. */
    public Optional<ServedRole> find(String deployment, String role, long callerGeneration) {
        return Optional.ofNullable(roles.get(name(deployment, role) + STAGED))
                .filter(staged -> stagedCallers.contains(deployment + RoleNetwork.CALLER_MARK + callerGeneration))
                .or(() -> find(deployment, role));
    }

    /** The alias is in lower case. */
    public Optional<String> roleOfAlias(String deployment, String alias) {
        return Optional.ofNullable(rolesByAlias.get(name(deployment, alias)));
    }

    /** The instances of a role whose code runs, but which are not Ready yet. */
    public List<Upstream> starting(ServedRole role) {
        return role.instances().stream().filter(instance -> instance.state() == InstanceState.STARTING && instance.port() > 0)
                .map(instance -> upstreams.get(Upstream.Id.of(instance))).toList();
    }

    /** By their numbers. Staged versions have none. */
    public Map<Integer, Published> published() {
        return Collections.unmodifiableMap(published);
    }

    /** The deployments that have a route that takes this host. */
    public Set<String> deploymentsAt(String host) {
        return Stream.ofNullable(entriesAt(host.toLowerCase(Locale.ROOT))).flatMap(List::stream)
                .map(entry -> entry.match().role().info().deployment()).collect(Collectors.toSet());
    }

    /** Whether the host is {@code ROLE-DEPLOYMENT.localhost}, and no other deployment has a route with it. */
    public boolean isTunnelHostOf(WebRoleInfo role, String host) {
        return host.equals(role.role() + "-" + role.deployment() + "." + WebRoleInfo.LOCAL_DOMAIN)
                && deploymentsAt(host).stream().allMatch(role.deployment()::equals);
    }

    /** Whether the client is in one of the networks, or none is listed. */
    public boolean allows(List<String> clientNetworks, InetAddress client) {
        return clientNetworks.isEmpty() || parsedNetworks
                .computeIfAbsent(clientNetworks, all -> all.stream().flatMap(text -> AddressRange.parse(text).stream()).toList())
                .stream().anyMatch(range -> range.contains(client));
    }

    public boolean hasExactRoute(String host) {
        return entriesByHost.containsKey(host);
    }

    /** A wildcard is listed as it is written: {@code *.example.org}. */
    public Set<String> hosts() {
        return Collections.unmodifiableSet(entriesByHost.keySet());
    }

    /** Sorted by name. */
    public List<WebRoleInfo> roles() {
        return roles.values().stream().map(ServedRole::info).toList();
    }

    /** Sorted by name. */
    public List<ServedRole> onDemand() {
        return holding().stream().filter(role -> role.info().onDemand()).toList();
    }

    /** Those whose requests are held. */
    public List<ServedRole> holding() {
        return roles.values().stream().filter(role -> role.demand() != null).toList();
    }

    public CompletionStage<Void> idle(WebInstance instance) {
        Upstream upstream = upstreams.get(Upstream.Id.of(instance));
        return upstream == null ? CompletableFuture.completedFuture(null) : upstream.idle();
    }

    private static String name(WebRoleInfo info) {
        return name(info.deployment(), info.role()) + (info.staged() ? STAGED : "");
    }

    private static String name(String deployment, String role) {
        return deployment + "/" + role;
    }
}
