package io.lazuli.spec.conf;

import static io.lazuli.spec.role.RoleKind.ACTOR;
import static io.lazuli.spec.role.RoleKind.ENTITY;
import static io.lazuli.spec.role.RoleKind.JOB;
import static io.lazuli.spec.role.RoleKind.QUEUE;
import static io.lazuli.spec.role.RoleKind.WEB;

import io.lazuli.spec.role.RoleKind;
import java.util.function.Predicate;

/**
 * The roles that take a key. The test sees the rows before the key's own.
 *
 * @param roles for the manual, in Markdown
 * @param problem what the other roles are told
 */
public record KeyScope(String roles, Predicate<RoleDraft> takes, String problem) {

    static final KeyScope WEB_ROLES =
            kinds("web roles", "is only for kind = web, because other roles take no requests", WEB);
    static final KeyScope HTTP_ROLES = new KeyScope(
            "web roles, and entities with `http`", role -> role.options().servesHttp(role.spec().kind()),
            "is only for kind = web and entities with 'http', because other roles take no requests");
    static final KeyScope SIGN_IN_ROLES =
            HTTP_ROLES.saying("is only for kind = web and for entities with 'http'; other roles take no requests");
    static final KeyScope WITH_SIGN_IN = with("sign-in", "has no effect without 'sign-in'; add sign-in = required");
    static final KeyScope JOBS = kinds("jobs", "is only for kind = job, because other roles run until they are stopped", JOB);
    static final KeyScope NO_JOBS =
            new KeyScope("not jobs", role -> !role.is(JOB), "a job has runs and no instances; remove this key");
    static final KeyScope QUEUE_READERS = new KeyScope(
            "queue roles, and actors and entities with a `queue`",
            role -> role.is(QUEUE) || (role.is(ACTOR, ENTITY) && role.has("queue")),
            "is only for kind = queue, or an actor or entity with a 'queue'");
    static final KeyScope BEHAVIORS = kinds("actors and entities", "is only for kind = actor and kind = entity", ACTOR, ENTITY);
    static final KeyScope ENTITIES = kinds("entities", "is only for kind = entity", ENTITY);
    static final KeyScope WITH_VOLUMES = new KeyScope("with a volume", role -> role.options().volumes().hasMounts(),
            "is only for a role with a volume; give it one, as with --volume data, or remove this key");
    static final KeyScope IMAGES = new KeyScope("images", role -> role.has("image"), "is only for a role with an 'image'");
    static final KeyScope NO_IMAGES =
            new KeyScope("not images", role -> !role.has("image"), "is not for a role with an 'image'; remove it");

    static KeyScope kinds(String roles, String problem, RoleKind... kinds) {
        return new KeyScope(roles, role -> role.is(kinds), problem);
    }

    static KeyScope with(String key, String problem) {
        return new KeyScope("with `" + key + "`", role -> role.has(key), problem);
    }

    static KeyScope without(String key, String problem) {
        return new KeyScope("not with `" + key + "`", role -> !role.has(key), problem);
    }

    KeyScope saying(String otherProblem) {
        return new KeyScope(roles, takes, otherProblem);
    }
}
