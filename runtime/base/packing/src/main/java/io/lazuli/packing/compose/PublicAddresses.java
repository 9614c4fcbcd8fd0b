package io.lazuli.packing.compose;

import io.lazuli.packing.ConfText;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Turns public ports into web roles, endpoints and routes, and tells the URL of each address. */
final class PublicAddresses {

    /** Only this role has the deployment's plain address by itself. */
    static final String MAIN_ROLE = "web";

    /** It has a dot, and is no IP address. */
    private static final Pattern ROUTABLE_HOST = Pattern.compile("(?=.{1,253}$)(?:[a-z0-9][a-z0-9-]*+\\.)++[a-z][a-z0-9-]*+");
    private static final int MAX_ROLE_CHARS_IN_ENDPOINT = 50;

    private final DeployTarget target;
    private final String deployment;
    private final YamlValue top;
    private final Set<String> names;
    private final List<Listener> listeners = new ArrayList<>();
    /** The first of an address is its owner. */
    private final Map<WebPort, Listener> listenersByPort = new LinkedHashMap<>();
    private final Map<String, String> givenHosts = new HashMap<>();
    private final Map<String, URI> urls = new HashMap<>();
    private final String main;

    /** A web role, or one of its endpoints. */
    private record Listener(String name, String role, int port) {}

    /** @param roles all that the file has */
    PublicAddresses(List<WebPort> ports, Set<String> roles, DeployTarget target, String deployment, YamlValue top) {
        this.target = target;
        this.deployment = deployment;
        this.top = top;
        this.names = new HashSet<>(roles);
        List<WebPort> rootsFirst = ports.stream().distinct().sorted(Comparator.comparing(port -> !port.isRoot())).toList();
        this.main = rootsFirst.stream().filter(port -> port.role().equals(MAIN_ROLE)).findFirst()
                .or(() -> rootsFirst.stream().filter(port -> port.isRoot() && port.address().equals(WebPort.MAIN)).findFirst())
                .or(() -> rootsFirst.stream().findFirst()).map(WebPort::address).orElse(WebPort.MAIN);
        rootsFirst.forEach(this::add);
    }

    private void add(WebPort given) {
        WebPort port =
                given.address().equals(WebPort.MAIN) ? new WebPort(given.role(), given.port(), main, given.path()) : given;
        listenersByPort.keySet().stream().filter(other -> other.address().equals(port.address()) && !other.equals(port))
                .filter(other -> other.path().equals(port.path()) || (other.isRoot() && port.address().equals(main)
                        && port.role().equals(MAIN_ROLE) && listenersOf(MAIN_ROLE).isEmpty()))
                .findAny().ifPresent(other -> top.folder().diagnostics().refuse(top.line(), "'" + other.role() + "' and '"
                        + port.role() + "' would both take " + other.path() + " of one address; choose with --web"));
        boolean needsName = !port.address().equals(main) && owner(port.address()).isEmpty();
        listenersByPort.computeIfAbsent(port, any -> listenersOf(port.role()).stream()
                .filter(listener -> !needsName && listener.port() == port.port()).findFirst()
                .orElseGet(() -> newListener(port)));
    }

    private Listener newListener(WebPort port) {
        String name = port.role();
        if (!listenersOf(port.role()).isEmpty()) {
            String stem = name.substring(0, Math.min(name.length(), MAX_ROLE_CHARS_IN_ENDPOINT)) + "-" + port.port();
            name = stem;
            for (int number = 2; !names.add(name); number++) {
                name = stem + "-" + number;
            }
        }
        listeners.add(new Listener(name, port.role(), port.port()));
        return listeners.getLast();
    }

    private List<Listener> listenersOf(String role) {
        return listeners.stream().filter(listener -> listener.role().equals(role)).toList();
    }

    private Optional<Listener> owner(String address) {
        return listenersByPort.entrySet().stream().filter(entry -> entry.getKey().address().equals(address))
                .map(Map.Entry::getValue).findFirst();
    }

    /** The address that serves a port of a template. A person may have made another port of its role public, or none. */
    private Optional<String> servedAt(WebPort wanted) {
        return listenersByPort.keySet().stream().filter(port -> port.role().equals(wanted.role()))
                .min(Comparator.comparing((WebPort port) -> !port.equals(wanted))
                        .thenComparing(port -> port.port() != wanted.port())).map(WebPort::address);
    }

    /** Gives the address of this port a host, if a route can have that. The text may also be a URL, or have a port. */
    void useHost(WebPort port, String text) {
        hostIn(text).ifPresent(host -> servedAt(port).ifPresent(address -> givenHosts.putIfAbsent(address, host)));
    }

    static Optional<String> hostIn(String text) {
        return Optional.of(text.replaceFirst("^\\w++://", "").split("[:/]", 2)[0].toLowerCase(Locale.ROOT))
                .filter(ROUTABLE_HOST.asMatchPredicate());
    }

    /** The URL of the address of this port, without a slash at its end. */
    String url(WebPort port) {
        return text(servedAt(port).map(this::urlOf).orElseGet(() -> target.url(deployment, port.role(), Optional.empty())));
    }

    /** The same of the deployment's plain address. */
    String mainUrl() {
        return text(urlOf(main));
    }

    private String text(URI url) {
        if (!url.getPath().equals(WebPort.ROOT)) {
            top.warn("this cloud has no domain, so the template gets an address with a path; give a host with --route");
        }
        return url.toString().replaceFirst("/$", "");
    }

    private URI urlOf(String address) {
        return urls.computeIfAbsent(address, any -> {
            String listener = owner(address).map(Listener::name).orElse(MAIN_ROLE);
            hostOf(address).ifPresent(host -> givenHosts.put(address, host));
            URI url = target.url(deployment, address.equals(main) ? MAIN_ROLE : listener, hostOf(address));
            // A path names the role itself.
            return url.getPath().equals(WebPort.ROOT) ? url : target.url(deployment, listener, Optional.empty());
        });
    }

    private Optional<String> hostOf(String address) {
        return Optional.ofNullable(givenHosts.get(address))
                .or(() -> owner(address).flatMap(listener -> target.hostOf(listener.name())));
    }

    private Set<String> routes(Listener listener) {
        Set<String> routes = new LinkedHashSet<>();
        listenersByPort.forEach((port, serving) -> {
            if (serving.equals(listener)) {
                boolean owns = owner(port.address()).orElseThrow().equals(listener);
                boolean isMain = port.address().equals(main);
                if (isMain && !(port.isRoot() && listener.name().equals(MAIN_ROLE))) {
                    routes.add(port.path());
                }
                // The owner keeps by itself what it has by hand. A default name needs no route either.
                Optional<String> host = owns ? Optional.ofNullable(givenHosts.get(port.address()))
                        : isMain ? hostOf(main) : hostIn(urlOf(port.address()).toString());
                host.ifPresent(name -> routes.add(port.isRoot() ? name : name + port.path()));
            }
        });
        return routes;
    }

    boolean isPublic(String role) {
        return !listenersOf(role).isEmpty();
    }

    void addTo(Map<String, String> keys, String role) {
        Map<String, String> endpoints = new TreeMap<>();
        for (Listener listener : listenersOf(role)) {
            Map<String, String> own = listener.name().equals(role) ? keys : new TreeMap<>();
            own.put("port", Integer.toString(listener.port()));
            Optional.of(routes(listener)).filter(routes -> !routes.isEmpty())
                    .ifPresent(routes -> own.put("routes", ConfText.list(routes)));
            if (!listener.name().equals(role)) {
                endpoints.put(listener.name(), ConfText.block(own));
            }
        }
        if (!endpoints.isEmpty()) {
            keys.put("endpoints", ConfText.block(endpoints));
        }
    }
}
