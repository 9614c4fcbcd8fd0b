package io.lazuli.packing.compose;

import io.lazuli.packing.ConfText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What holds between services: their order, which of them are jobs, which volumes they share, and that they share no name. */
final class ServiceGraph {

    private static final Pattern HOST_NAME = Pattern.compile("[a-z0-9_]([a-z0-9_.-]{0,251}[a-z0-9_])?");

    private final Map<String, ComposeService> services;
    private final Set<String> leftOut;
    private final Diagnostics diagnostics;
    private final Map<ComposeService, List<Dependency>> dependencies = new HashMap<>();
    private final Set<String> sharedVolumes = new HashSet<>();

    private enum Condition { STARTED, HEALTHY, COMPLETED }

    private record Dependency(ComposeService to, Condition condition) {}

    /**
     * @param services by their names in the file
     * @param leftOut the names of those that the command leaves out; nobody waits for them
     */
    ServiceGraph(Map<String, ComposeService> services, Set<String> leftOut, Diagnostics diagnostics) {
        this.services = services;
        this.leftOut = leftOut;
        this.diagnostics = diagnostics;
        for (ComposeService service : services.values()) {
            diagnostics.attempt(() -> readDependencies(service));
        }
        checkNames();
        readVolumes();
        services.values().forEach(service -> diagnostics.attempt(() -> checkKind(service)));
    }

    private void readDependencies(ComposeService service) {
        service.source().get("depends_on").ifPresent(all -> all.forEach(entry -> {
            if (!all.isMapping()) {
                add(service, entry.text(), Condition.STARTED, entry.line());
            } else if (services.containsKey(entry.key()) || entry.get("required").map(YamlValue::isTrue).orElse(true)) {
                entry.ignoreAllBut("condition", "required");
                add(service, entry.key(), entry.get("condition").map(ServiceGraph::condition).orElse(Condition.STARTED),
                        entry.line());
            } else {
                entry.ignore("that service is not deployed");
            }
        }));
        service.source().get("links").ifPresent(all -> all.forEach(link -> {
            String[] names = link.text().split(":", 2);
            add(service, names[0], Condition.STARTED, link.line());
            Optional.ofNullable(services.get(names[0])).ifPresent(to -> to.addAlias(names[names.length - 1], link.line()));
        }));
    }

    private static Condition condition(YamlValue value) {
        return switch (value.text()) {
            case "service_started" -> Condition.STARTED;
            case "service_healthy" -> Condition.HEALTHY;
            case "service_completed_successfully" -> Condition.COMPLETED;
            default -> throw value.refusal("must be service_started, service_healthy or service_completed_successfully");
        };
    }

    private void add(ComposeService from, String name, Condition condition, SourceLine line) {
        ComposeService to = services.get(name);
        if (leftOut.contains(name)) {
            diagnostics.warn(line, "nothing waits for '" + name + "', which is left out");
            return;
        }
        if (to == null) {
            throw line.refusal("there is no service '" + name + "'; correct the name, or turn its profile on with --profile");
        }
        if (dependenciesOf(from).anyMatch(known -> known.to().equals(to))) {
            return;
        }
        if (reaches(to, from, new HashSet<>())) {
            throw line.refusal("'" + from.source().key() + "' and '" + name + "' wait for each other; remove one dependency");
        }
        dependencies.computeIfAbsent(from, any -> new ArrayList<>()).add(new Dependency(to, condition));
    }

    private boolean reaches(ComposeService from, ComposeService to, Set<ComposeService> visited) {
        return from.equals(to) || (visited.add(from) && dependenciesOf(from).anyMatch(next -> reaches(next.to(), to, visited)));
    }

    private Stream<Dependency> dependenciesOf(ComposeService service) {
        return dependencies.getOrDefault(service, List.of()).stream();
    }

    private void checkNames() {
        Map<String, ComposeService> owners = new HashMap<>();
        services.values().forEach(service -> claim(owners, service.role(), service, service.source().line()));
        services.values().forEach(service -> service.aliases().forEach((alias, line) -> claim(owners, alias, service, line)));
    }

    private void claim(Map<String, ComposeService> owners, String name, ComposeService service, SourceLine line) {
        ComposeService other = owners.putIfAbsent(name, service);
        if (other != null) {
            diagnostics.refuse(line, "the service '" + other.source().key() + "' has the name '" + name + "' too; rename one");
        } else if (!HOST_NAME.matcher(name).matches()) {
            diagnostics.refuse(line, "'" + name + "' is no host name; use letters, digits and inner . _ -");
        }
    }

    /** A named volume is shared unless exactly one instance mounts it. */
    private void readVolumes() {
        Set<String> mounted = new HashSet<>();
        services.values().forEach(service -> service.volumes().forEach(volume -> {
            boolean named = !volume.source().isEmpty();
            if (named && (!mounted.add(volume.source()) || isJob(service) || service.replicas() > 1)) {
                sharedVolumes.add(volume.source());
            } else if (isJob(service)) {
                diagnostics.refuse(volume.line(), "a service that runs to completion is a job, and has no volume of its own; "
                        + "remove this line, or give the volume a name");
            }
        }));
        Map<String, String> sources = new HashMap<>();
        services.values().stream().flatMap(service -> service.volumes().stream())
                .filter(volume -> sharedVolumes.contains(volume.source())).forEach(volume -> {
                    String other = sources.computeIfAbsent(volume.name(), any -> volume.source());
                    if (!other.equals(volume.source())) {
                        diagnostics.refuse(volume.line(), "the volumes '" + other + "' and '" + volume.source()
                                + "' would both be '" + volume.name() + "'; rename one");
                    }
                });
    }

    /** By their names in the file. */
    Set<String> sharedVolumes() {
        return sharedVolumes;
    }

    private void checkKind(ComposeService service) {
        Optional<YamlValue> restart = service.source().get("restart");
        if (!isJob(service)) {
            restart.filter(policy -> !policy.text().matches("always|unless-stopped"))
                    .filter(policy -> !policy.folder().target().knowsComposeKeys())
                    .ifPresent(policy -> policy.ignore("until the cloud is upgraded, a service that ends starts again"));
            return;
        }
        Stream.of(restart.filter(policy -> !policy.text().equals("no")), service.source().get("healthcheck"))
                .flatMap(Optional::stream).forEach(entry -> entry.ignore("this service is a job"));
        if (service.replicas() != 1) {
            service.source().refuse("is a job, which runs once; remove its replicas");
        }
    }

    boolean isJob(ComposeService service) {
        return isAwaited(service, Condition.COMPLETED);
    }

    boolean isAwaitedAsHealthy(ComposeService service) {
        return isAwaited(service, Condition.HEALTHY);
    }

    private boolean isAwaited(ComposeService service, Condition condition) {
        return dependencies.values().stream().flatMap(List::stream)
                .anyMatch(each -> each.to().equals(service) && each.condition() == condition);
    }

    void addTo(Map<String, String> keys, ComposeService service) {
        dependenciesOf(service).collect(Collectors.groupingBy(
                each -> each.condition() == Condition.STARTED && !isJob(each.to()) ? "starts-after" : "depends-on", TreeMap::new,
                Collectors.mapping(each -> each.to().role(), Collectors.toCollection(TreeSet::new))))
                .forEach((key, roles) -> keys.put(key, ConfText.list(roles)));
        if (isJob(service)) {
            keys.keySet().removeAll(Set.of("any-port", "aliases", "health-check", "restart"));
        }
    }
}
