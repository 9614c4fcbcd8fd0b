package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.RoleScaling;
import io.lazuli.fabric.api.RoleScaling.Mode;
import io.lazuli.fabric.api.ScaleDecision;
import io.lazuli.fabric.deployment.DeploymentEvent.AutoScaled;
import io.lazuli.fabric.deployment.DeploymentState.Decision;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The counts of roles that follow a rule. Such a role has a rule, and no count among its overrides: a count that a person sets
 * pauses the rule. Pure.
 */
public final class AutoCounts {
    private AutoCounts() {}

    /** The roles whose count the scaler decides now: of the current version, or else of the update's target. */
    public static List<RoleSpec> following(DeploymentState state) {
        return state.phase() != Phase.ACTIVE || state.stopped() || state.autoscaling().held() ? List.of()
                : production(state).flatMap(version -> version.roles().stream()).filter(role -> role.scaleRule().isSet())
                        .map(RoleSpec::name).distinct().flatMap(role -> followed(state, role).stream()).toList();
    }

    /** Empty if the role has no rule. */
    static Optional<RoleScaling> scaling(DeploymentState state, String name) {
        Optional<RoleSpec> followed = followed(state, name);
        return followed.or(() -> production(state).flatMap(version -> version.role(name).stream())
                        .filter(role -> role.scaleRule().isSet()).findFirst())
                .map(role -> new RoleScaling(role.scaleRule(),
                        followed.isEmpty() ? Mode.PAUSED
                                : state.autoscaling().held() ? Mode.HELD : state.stopped() ? Mode.STOPPED : Mode.FOLLOWING,
                        state.autoscaling().decisions().stream().filter(decision -> decision.role().equals(name)).toList()));
    }

    /** The counts with which a version begins: one instance at least, which proves it and creates its queue. */
    public static VersionSpec first(VersionSpec spec) {
        return counted(spec, role -> role.scaleRule().clamp(Math.max(1, role.instances())));
    }

    /** For comparisons: the count that a rule has chosen is no part of what somebody wants to run. */
    public static VersionSpec without(VersionSpec spec) {
        return counted(spec, role -> 0);
    }

    /** The target of an update with the counts that its roles have now, and one instance at least of each that starts anew. */
    static Version carried(DeploymentState state, Version target) {
        Version current = state.current();
        return counted(target, role -> {
            Optional<RoleSpec> before = current.role(role.name());
            boolean proven = before.filter(old -> follows(old, current.overrides()) && !state.stopped()).isPresent()
                    && current.roleGeneration(role.name()) == target.roleGeneration(role.name());
            return state.autoscaling().held() ? 0
                    : role.scaleRule().clamp(Math.max(proven ? 0 : 1, before.orElse(role).instances()));
        });
    }

    /** The roles of which a budget lets nothing run, also in a version that has no rule for them. */
    static Predicate<String> heldRoles(DeploymentState state) {
        return !state.autoscaling().held() ? role -> false : production(state).flatMap(version -> version.roles().stream()
                .filter(role -> follows(role, version.overrides())).map(RoleSpec::name)).collect(Collectors.toSet())::contains;
    }

    static Decision decide(DeploymentState state, DeploymentRequest.FollowRule wanted, long nowMillis) {
        return state.allVersions().allMatch(version -> resumed(version, wanted.role(), false).equals(version))
                ? Decision.nothing() : Decision.persist(new DeploymentEvent.RuleResumed(wanted.role(), nowMillis));
    }

    /** No count grows by it, so no quota is asked. */
    static DeploymentState resumed(DeploymentState state, String role) {
        return state.changeVersions(version -> resumed(version, role, state.autoscaling().held()));
    }

    private static Version resumed(Version version, String name, boolean held) {
        if (version.role(name).filter(role -> role.scaleRule().isSet() && !follows(role, version.overrides())).isEmpty()) {
            return version;
        }
        return counted(version.withOverrides(version.overrides().withoutCounts(name::equals)), role ->
                !role.name().equals(name) ? role.instances() : held ? 0 : Math.min(role.instances(), role.scaleRule().max()));
    }

    /** A decision that was made for another count, or that an update forbids by now, is dropped. */
    static Decision decide(DeploymentState state, DeploymentRequest.AutoScale wanted, long nowMillis) {
        boolean valid = wanted.to() != wanted.from() && wanted.to() >= 0
                && (wanted.to() > wanted.from() || state.update().isEmpty())
                && following(state).stream().anyMatch(role -> role.name().equals(wanted.role())
                        && role.instances() == wanted.from() && wanted.to() <= role.scaleRule().max());
        return valid ? Decision.persist(new AutoScaled(wanted.role(), wanted.from(), wanted.to(), wanted.reason(), nowMillis))
                : Decision.nothing();
    }

    /** A staged version follows too, since a swap gives it the load. Before its swap it keeps an instance, to be tried. */
    static DeploymentState apply(DeploymentState state, AutoScaled event) {
        DeploymentState next = state.changeVersions(version -> counted(version, role -> {
            if (!role.name().equals(event.role())) {
                return role.instances();
            }
            boolean underTest = version.number() != state.versions().number()
                    && state.versions().history().getLast().cause() == Cause.STAGE;
            int least = state.update().isPresent() ? role.instances() : underTest ? Math.min(1, role.instances()) : 0;
            return Math.max(least, Math.min(event.to(), role.scaleRule().max()));
        }));
        return next.with(state.stopped(), state.autoscaling().after(
                new ScaleDecision(next.revision(), event.role(), event.from(), event.to(), event.reason(), event.atMillis())));
    }

    /** After a hold the scaler raises the counts, so that quotas are asked. */
    static DeploymentState held(DeploymentState state, boolean held) {
        return state.changeVersions(version -> held ? counted(version, role -> 0) : version)
                .with(state.stopped(), state.autoscaling().withHold(held));
    }

    /** The load before a stop says nothing of that after the next start. A hold stays. */
    static DeploymentState stopped(DeploymentState state, boolean stopped) {
        return state.changeVersions(version -> stopped && !state.autoscaling().held()
                ? counted(version, role -> role.scaleRule().clamp(1)) : version).with(stopped, state.autoscaling());
    }

    private static Stream<Version> production(DeploymentState state) {
        return Stream.concat(Stream.of(state.current()), state.update().map(Update::target).stream());
    }

    private static Optional<RoleSpec> followed(DeploymentState state, String name) {
        return production(state)
                .flatMap(version -> version.role(name).filter(role -> follows(role, version.overrides())).stream()).findFirst();
    }

    private static boolean follows(RoleSpec role, Overrides overrides) {
        return role.scaleRule().isSet() && !overrides.values().containsKey(Overrides.key(role.name(), Overrides.INSTANCES));
    }

    private static Version counted(Version version, ToIntFunction<RoleSpec> count) {
        return new Version(version.number(), version.packageDigest(), counted(version.spec(), count).roles(), version.overrides(),
                version.firstGeneration(), version.generations(), version.endedNodes());
    }

    private static VersionSpec counted(VersionSpec spec, ToIntFunction<RoleSpec> count) {
        return new VersionSpec(spec.packageDigest(), spec.roles().stream()
                .map(role -> follows(role, spec.overrides()) ? role.withInstances(count.applyAsInt(role)) : role).toList(),
                spec.overrides());
    }
}
