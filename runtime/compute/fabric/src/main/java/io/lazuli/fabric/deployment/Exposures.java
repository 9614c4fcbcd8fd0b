package io.lazuli.fabric.deployment;

import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a role offers while a deployment has two versions. Each instance adds the limits of its own version. Pure. */
final class Exposures {

    private static final Comparator<NetworkOptions> BY_STRICTNESS =
            Comparator.comparing(NetworkOptions::isPrivate).thenComparing(options -> !options.clientNetworks().isEmpty());

    private Exposures() {}

    /**
     * During an update a role has the ports of both versions, and the limits of the old one. If the number of a port changes, the
     * old number keeps the name, and the new one is listed as {@code NAME~NUMBER}. It has the endpoints of the old version.
     */
    static Exposure merged(Exposure old, Exposure next) {
        Map<String, Integer> ports = new HashMap<>(old.options().ports());
        next.options().ports().forEach((name, number) ->
                ports.put(ports.getOrDefault(name, number).equals(number) ? name : name + "~" + number, number));
        List<PublicPort> kept = old.options().published();
        Stream<PublicPort> added = next.options().published().stream()
                .filter(port -> kept.stream().noneMatch(known -> known.port() == port.port()));
        NetworkOptions limits = (old.http() ? old : next).options();
        String project = (next.hasOwnNetwork() ? next : old).project();
        return new Exposure(project, old.http() || next.http(), new NetworkOptions(
                ports, Stream.concat(kept.stream(), added).toList(), limits.isPrivate(), limits.clientNetworks())
                .withEndpointsOf(limits), old.anyPort() || next.anyPort(),
                Stream.concat(old.aliases().stream(), next.aliases().stream()).distinct().toList());
    }

    /**
     * A staged role publishes nothing. It has production's data, so it gets production's limits: those of its name, or else the
     * strictest, because it may have been renamed. An entity role has only production's instances, so it keeps its own.
     */
    static Exposure staged(WebRoleInfo staged, List<WebRoleInfo> production) {
        NetworkOptions own = staged.exposure().options();
        NetworkOptions model = predecessor(staged, production).map(role -> role.exposure().options())
                .or(() -> strictest(production)).orElse(own);
        boolean keepsOwn = model.clientNetworks().isEmpty() || (staged.entities() && !own.clientNetworks().isEmpty());
        return new Exposure(staged.exposure().project(), true, new NetworkOptions(
                own.ports(), List.of(), own.isPrivate() || model.isPrivate(), (keepsOwn ? own : model).clientNetworks())
                .withEndpointsOf(own), staged.exposure().anyPort(), staged.exposure().aliases());
    }

    /** Production's role of that name. It is empty too if the staged role has an endpoint that production serves by another. */
    static Optional<WebRoleInfo> predecessor(WebRoleInfo staged, List<WebRoleInfo> production) {
        Set<String> names = staged.andEndpoints().map(WebRoleInfo::role).collect(Collectors.toSet());
        List<WebRoleInfo> serving = production.stream()
                .filter(role -> role.andEndpoints().map(WebRoleInfo::role).anyMatch(names::contains)).toList();
        return serving.stream().filter(role -> serving.size() == 1 && role.role().equals(staged.role())).findAny();
    }

    /** The endpoints of a role that is new to HTTP have only their default names until the update ends, as the role has. */
    static Exposure withoutEndpointRoutes(Exposure next) {
        return new Exposure(next.project(), next.http(), next.options().withEndpointRoutes(name -> List.of()), next.anyPort(),
                next.aliases());
    }

    /** Of different lists of client networks none is the strictest, so they count as private. */
    private static Optional<NetworkOptions> strictest(List<WebRoleInfo> production) {
        List<NetworkOptions> all = production.stream().map(role -> role.exposure().options()).toList();
        long lists = all.stream().map(each -> Set.copyOf(each.clientNetworks())).filter(set -> !set.isEmpty()).distinct().count();
        return lists > 1 ? Optional.of(new NetworkOptions(Map.of(), List.of(), true, List.of()))
                : all.stream().max(BY_STRICTNESS);
    }
}
