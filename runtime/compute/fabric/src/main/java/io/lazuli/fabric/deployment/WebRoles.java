package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.SitePassword;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Which versions of a deployment serve which addresses. */
public final class WebRoles {

    /** For a role without a start timeout of its own. It also covers a migration and the copying of a volume. */
    private static final long MIN_START_MILLIS = 120_000;
    private static final long MAX_GAP_MILLIS = 600_000;

    private WebRoles() {}

    /** See {@link WebRoleInfo#gapMillis}. The stop timeout counts twice: for the last requests, and for the stop. */
    public static long gapMillis(DeploymentState state, String name) {
        List<RoleSpec> own = state.rolesOfAllVersions().stream().filter(role -> role.name().equals(name)).toList();
        if (own.stream().noneMatch(role -> role.options().volumes().forbidsOverlap())) {
            return 0;
        }
        // A member waits for the stop of all others, and may wait for their start.
        if (own.stream().anyMatch(RoleSpec::inGroup)) {
            return MAX_GAP_MILLIS;
        }
        return Math.min(MAX_GAP_MILLIS, 2 * own.stream().mapToLong(RoleSpec::stopTimeoutMillis).reduce(0, Math::max)
                + own.stream().mapToLong(role -> role.options().startTimeoutMillis()).reduce(MIN_START_MILLIS, Math::max));
    }

    /** What gateways route now: production first, then what is staged. */
    public static List<WebRoleInfo> served(DeploymentState state) {
        List<String> onDemand = AutoCounts.following(state).stream().map(RoleSpec::name).toList();
        Optional<SitePassword> password = password(state);
        return byVersions(state).stream().map(role -> role.withPassword(password))
                .map(role -> role.staged() ? role : role.withTraffic(state.traffic()))
                .map(role -> !role.staged() && onDemand.contains(role.role()) ? role.withOnDemand(true) : role).toList();
    }

    /** A first password holds from the start of its update. Any other change of it holds when the update ends. */
    private static Optional<SitePassword> password(DeploymentState state) {
        return state.allVersions().flatMap(version -> version.overrides().password().stream()).findFirst()
                .map(secret -> new SitePassword(state.tenancy().project(), secret, state.createdAtMillis()));
    }

    private static List<WebRoleInfo> byVersions(DeploymentState state) {
        List<WebRoleInfo> other = state.allVersions().skip(1).flatMap(next -> of(state, next)).toList();
        List<WebRoleInfo> current = withNewMembers(state, of(state, state.current()).toList(), other);
        if (state.migrating().isPresent()) {
            Set<String> early = state.update().orElseThrow().earlyRoles(state.current());
            return merged(current, Stream.concat(namedEarly(state.migrating().get(), current, other).stream(),
                    other.stream().filter(role -> early.contains(role.role()))).distinct().toList());
        }
        return state.update().map(update -> switch (update.cause()) {
            case DEPLOY, SET, ROLLBACK -> merged(current, other);
            case STAGE -> beside(current, other);
            // Entities of both versions run meanwhile, and one may not allow what the other does.
            case SWAP -> swapping(current, other, update.stage() == UpdateStage.REVERTING).stream()
                    .map(WebRoleInfo::withoutCommands).toList();
        }).orElseGet(() -> beside(current, other));
    }

    /** A member without a successor ends with its group, so its routes go at once to the members that are new. */
    private static List<WebRoleInfo> withNewMembers(DeploymentState state, List<WebRoleInfo> current, List<WebRoleInfo> target) {
        Set<String> switched = state.update().map(update -> new GroupUpdate(state.current(), update))
                .filter(GroupUpdate::endsFormerGroup).map(GroupUpdate::roles).orElse(Set.of());
        return Stream.concat(current.stream().filter(role -> !switched.contains(role.role()) || has(target, role)),
                target.stream().filter(role -> switched.contains(role.role()) && !has(current, role))).toList();
    }

    private static boolean has(List<WebRoleInfo> roles, WebRoleInfo like) {
        return roles.stream().anyMatch(role -> role.role().equals(like.role()));
    }

    /** The dependencies of a migration start before it, and may look up any new role at their start. */
    private static List<WebRoleInfo> namedEarly(Version next, List<WebRoleInfo> current, List<WebRoleInfo> target) {
        boolean hasDependencies = next.roles().stream().anyMatch(role -> role.options().image().hasDependencies());
        return target.stream().filter(role -> hasDependencies || role.exposure().anyPort())
                .filter(role -> current.stream().noneMatch(old -> old.role().equals(role.role()))).toList();
    }

    /** Roles with HTTP change places at once. The others are replaced step by step, as in any update. */
    private static List<WebRoleInfo> swapping(List<WebRoleInfo> current, List<WebRoleInfo> target, boolean reverting) {
        Map<String, WebRoleInfo> production = new LinkedHashMap<>();
        Stream.of(withHttp(reverting ? current : target), merged(withoutHttp(current), withoutHttp(target)))
                .flatMap(List::stream).forEach(role -> production.putIfAbsent(role.role(), role));
        return beside(List.copyOf(production.values()), reverting ? target : current);
    }

    private static List<WebRoleInfo> withHttp(List<WebRoleInfo> roles) {
        return roles.stream().filter(role -> role.exposure().http()).toList();
    }

    private static List<WebRoleInfo> withoutHttp(List<WebRoleInfo> roles) {
        return roles.stream().filter(role -> !role.exposure().http()).toList();
    }

    private static Stream<WebRoleInfo> of(DeploymentState state, Version version) {
        return version.webRoles(state.name(), state.tenancy()).stream()
                .map(role -> role.withSignIn(role.signIn().ofDeployment(state.createdAtMillis())));
    }

    /** What no other deployment may take: also the routes and public ports that it has after its update or swap. */
    public static List<WebRoleInfo> claimed(DeploymentState state) {
        return Stream.concat(
                served(state).stream().filter(WebRoleInfo::staged),
                state.allVersions().flatMap(version -> of(state, version))).toList();
    }

    /** A role without HTTP is never staged, so staged callers reach production's. */
    public static List<WebRoleInfo> beside(List<WebRoleInfo> production, List<WebRoleInfo> staged) {
        List<WebRoleInfo> models = withHttp(production);
        return Stream.concat(production.stream(), withHttp(staged).stream()
                .map(role -> guarded(role, models).withExposure(Exposures.staged(role, models)).asStaged())).toList();
    }

    /**
     * A staged role has production's data, so it gets production's sign-in: that of its name, or else the strictest, because it
     * may have been renamed. Its instances add their own. An entity role has only production's instances, so it keeps its own.
     */
    private static WebRoleInfo guarded(WebRoleInfo staged, List<WebRoleInfo> production) {
        return Exposures.predecessor(staged, production)
                .or(() -> production.stream().max(Comparator.comparing(role -> role.signIn().mode()))).map(WebRoleInfo::signIn)
                .filter(rule -> rule.isOn() && !(staged.entities() && staged.signIn().mode().compareTo(rule.mode()) >= 0))
                .map(staged::withSignIn).orElse(staged);
    }

    /**
     * A role keeps its old routes, policy and sign-in until the update ends. A new one has only its default names till then.
     * While the sign-in changes, commands go through instances, because each of those has the rule of its version.
     */
    private static List<WebRoleInfo> merged(List<WebRoleInfo> current, List<WebRoleInfo> target) {
        Map<String, WebRoleInfo> byName = new LinkedHashMap<>();
        current.forEach(role -> byName.put(role.role(), role));
        for (WebRoleInfo next : target) {
            Optional<WebRoleInfo> old = Optional.ofNullable(byName.get(next.role()));
            WebRoleInfo before = old.filter(role -> role.exposure().http()).orElse(next);
            List<String> commands = before.signIn().equals(next.signIn()) && before.exposure().equals(next.exposure())
                    ? before.commands() : List.of();
            Exposure added = Exposures.withoutEndpointRoutes(next.exposure());
            byName.put(next.role(), new WebRoleInfo(
                    next.deployment(), next.role(), old.map(WebRoleInfo::routes).orElse(List.of()), "", false,
                    Stream.concat(old.stream(), Stream.of(next)).flatMap(role -> role.roleGenerations().stream()).toList(),
                    next.entities(), next.commands().stream().filter(commands::contains).toList()).withSignIn(before.signIn())
                    .withPolicy(before.policy())
                    .withExposure(Exposures.merged(old.map(WebRoleInfo::exposure).orElse(added), added)));
        }
        return List.copyOf(byName.values());
    }
}
