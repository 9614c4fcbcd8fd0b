package io.lazuli.cluster.joining;

import com.typesafe.config.Config;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.FormatRange;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Hooks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ConfigValidation;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.JoinConfigCompatChecker;
import org.apache.pekko.cluster.Valid;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Decides whether a node may join the cluster, in place of Pekko's own comparison of downing strategies, which would
 * end the nodes of a version that has another one. Both ends are asked: first the member, which knows the cloud's
 * {@link FormatLevel}; then, if it agrees, the node that joins, which makes sure that it has not met the first release.
 * What sharding and receptionist must have alike is compared by their own checkers. Made by Pekko, by the name in
 * {@code lazuli-pekko.conf}.
 */
public final class JoinCheck extends JoinConfigCompatChecker {

    private static final String ROLES = "pekko.cluster.roles";
    /** Not compared, but a member of the first release fails if it is not told. */
    private static final String DOWNING = "pekko.cluster.downing-provider-class";

    /** Names the actor system in its own configuration, which is all that Pekko gives a checker. It is not sent to others. */
    public static final String LIFE = "pekko.cluster.lazuli-life";

    /** The levels of the actor systems that are members, by {@link #LIFE}. */
    private static final Map<String, FormatLevel> MEMBERS = new ConcurrentHashMap<>();

    /** What keeps further nodes out, by {@link #LIFE}. */
    private static final Map<String, Hooks.GrowthCheck> GUARDS = new ConcurrentHashMap<>();

    /** Makes {@code system} refuse others while it is the only member and the check names an obstacle. */
    public static void guardGrowth(ActorSystem<?> system, Hooks.GrowthCheck check) {
        String life = system.settings().config().getString(LIFE);
        GUARDS.put(life, () -> check.obstacle().filter(obstacle -> new ClusterMembers(system).facts().size() == 1));
        system.getWhenTerminated().whenComplete((done, failure) -> GUARDS.remove(life));
    }

    /** {@code system} is the end that joins, until it is a member. */
    public static void joins(ActorSystem<?> system) {
        String life = system.settings().config().getString(LIFE);
        FormatLevel level = FormatLevels.of(system);
        Cluster.get(Adapter.toClassic(system)).registerOnMemberUp(() -> {
            MEMBERS.put(life, level);
            system.getWhenTerminated().whenComplete((done, failure) -> MEMBERS.remove(life));
        });
    }

    @Override
    public Seq<String> requiredKeys() {
        return scala(List.of(ROLES, DOWNING));
    }

    @Override
    public ConfigValidation check(Config other, Config own) {
        Set<String> roles = other.hasPath(ROLES) ? Set.copyOf(other.getStringList(ROLES)) : Set.of();
        Optional<FormatLevel> member = Optional.ofNullable(own.hasPath(LIFE) ? MEMBERS.get(own.getString(LIFE)) : null);
        return member.map(level -> GUARDS.get(own.getString(LIFE))).flatMap(Hooks.GrowthCheck::obstacle)
                .<ConfigValidation>map(obstacle -> new Invalid(scala(List.of(obstacle))))
                .orElseGet(() -> check(member, FormatRange.ofClusterRoles(roles)));
    }

    /** @param member the cloud's level if this end is a member; empty if it joins */
    static ConfigValidation check(Optional<FormatLevel> member, FormatRange other) {
        Optional<String> refusal = Optional.empty();
        if (member.isPresent()) {
            refusal = other.refusal("it", member.get().current());
        } else if (!other.overlaps(FormatLevel.UNDERSTOOD)) {
            refusal = Optional.of("the cloud's nodes understand the formats of level " + other);
        }
        return refusal
                .<ConfigValidation>map(reason -> new Invalid(scala(List.of(reason))))
                .orElseGet(Valid::getInstance);
    }

    private static Seq<String> scala(List<String> list) {
        return CollectionConverters.asScala(list).toList();
    }
}
