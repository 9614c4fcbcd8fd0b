package io.lazuli.admin.tokens;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Resource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tokens, grants and ended sessions of a cloud. It is stored as JSON, by the names of the components. Immutable. It keeps the
 * limits, and {@link Delegation} says who may change it.
 *
 * @param revision grows with each stored change
 * @param origin of the serials of the tokens that are made here; empty until the next one is made
 * @param seen the highest serial number of each origin. A token up to it that is not in the table was revoked
 * @param signOuts by the id of the token, or {@link #ADMIN}
 */
public record AccessTable(long revision, String origin, Map<String, Long> seen, List<StoredToken> tokens, List<Grant> grants,
        Map<String, EndedSessions> signOuts) {

    /** Stands for {@code lazuli.admin.token} where the id of a token is expected. */
    public static final String ADMIN = "admin";

    /** The limits keep a full table within one document, so that a sign-out always fits. */
    static final int MAX_TOKENS = 500;
    static final int MAX_GRANTS = 1_500;
    static final int MAX_ORIGINS = 100;
    static final int MAX_TOKENS_OF_PROJECT = 50;
    static final int MAX_GRANTS_OF_PROJECT = 150;
    /** For so long a token that has ended is listed, and its holder is told why it fails. */
    static final long KEEP_ENDED_MILLIS = TimeUnit.DAYS.toMillis(30);

    static final AccessTable EMPTY = new AccessTable(0, "", Map.of(), List.of(), List.of(), Map.of());

    static AccessTable read(Optional<String> text) {
        return text.map(json -> ApiJson.read(json, AccessTable.class)).orElse(EMPTY);
    }

    String text() {
        return new String(ApiJson.write(this), StandardCharsets.UTF_8);
    }

    AccessTable revised() {
        return new AccessTable(revision + 1, origin, seen, tokens, grants, signOuts);
    }

    Optional<StoredToken> named(String name) {
        return tokens.stream().filter(token -> token.name().equals(name)).findFirst();
    }

    List<Grant> grantsOf(String principal) {
        return grants.stream().filter(grant -> grant.principal().equals(principal)).toList();
    }

    TokenCaller callerOf(StoredToken token) {
        return new TokenCaller(token, grantsOf(token.principal()));
    }

    /** @param fresh the origin to take if the table has none */
    StoredToken.Serial nextSerial(String fresh) {
        String own = origin.isEmpty() ? fresh : origin;
        return new StoredToken.Serial(own, seen.getOrDefault(own, 0L) + 1);
    }

    /** For a table that may have lost its latest changes. It must not give their serials again. */
    AccessTable withoutOrigin() {
        return new AccessTable(revision, "", seen, tokens, grants, signOuts);
    }

    /** @param token has the {@link #nextSerial} */
    AccessTable with(StoredToken token) {
        Map<String, Long> counted = new TreeMap<>(seen);
        counted.put(token.serial().origin(), token.serial().number());
        AccessTable more = new AccessTable(revision, token.serial().origin(), counted, joined(tokens, List.of(token)), grants,
                signOuts);
        String project = token.home().project();
        if (!project.isEmpty()) {
            requireAtMost(MAX_TOKENS_OF_PROJECT, "tokens in a project",
                    more.tokens.stream().filter(other -> other.home().project().equals(project)).count());
        }
        return more.withinLimits();
    }

    /** It replaces the principal's grant on the same resource. */
    AccessTable with(Grant grant) {
        List<Grant> others = withoutGrants(other -> other.isOn(grant.principal(), grant.scope().resource())).grants;
        AccessTable more = new AccessTable(revision, origin, seen, tokens, joined(others, List.of(grant)), signOuts);
        String project = grant.scope().project();
        if (!project.isEmpty() && more.grants.size() > grants.size()) {
            requireAtMost(MAX_GRANTS_OF_PROJECT, "grants in a project",
                    more.grants.stream().filter(other -> other.scope().project().equals(project)).count());
        }
        return more.withinLimits();
    }

    AccessTable withoutGrants(Predicate<Grant> gone) {
        return new AccessTable(revision, origin, seen, tokens, grants.stream().filter(gone.negate()).toList(), signOuts);
    }

    /** Their grants and sessions go too, so the next token of such a name inherits nothing. */
    AccessTable withoutTokens(Predicate<StoredToken> gone) {
        List<StoredToken> removed = tokens.stream().filter(gone).toList();
        Set<String> principals = removed.stream().map(StoredToken::principal).collect(Collectors.toSet());
        Map<String, EndedSessions> kept = new TreeMap<>(signOuts);
        removed.forEach(token -> kept.remove(token.id()));
        return new AccessTable(revision, origin, seen, tokens.stream().filter(gone.negate()).toList(), grants, kept)
                .withoutGrants(grant -> principals.contains(grant.principal()));
    }

    /** Those of tokens that the table lacks are left out. */
    AccessTable withSignOuts(Map<String, EndedSessions> more) {
        Set<String> ids = tokens.stream().map(StoredToken::id).collect(Collectors.toSet());
        Map<String, EndedSessions> all = new TreeMap<>(signOuts);
        more.forEach((id, ended) -> {
            if (id.equals(ADMIN) || ids.contains(id)) {
                all.merge(id, ended, EndedSessions::and);
            }
        });
        return new AccessTable(revision, origin, seen, tokens, grants, all);
    }

    /**
     * After a project was removed, or a deployment or an account has left its project. A token that was made on that resource
     * stays with the project. One of a removed project ends, unless it has grants elsewhere.
     */
    AccessTable forget(Resource resource) {
        boolean project = resource.kind() == Resource.Kind.PROJECT;
        Predicate<Scope> gone =
                scope -> project ? scope.project().equals(resource.name()) : scope.resource().equals(resource.toString());
        AccessTable ungranted = withoutGrants(grant -> gone.test(grant.scope()));
        AccessTable left = ungranted.withoutTokens(
                token -> project && gone.test(token.home()) && ungranted.grantsOf(token.principal()).isEmpty());
        List<StoredToken> moved = left.tokens.stream().map(token -> !gone.test(token.home()) ? token
                : token.movedTo(project ? Scope.CLOUD : Scope.ofProject(token.home().project()))).toList();
        return new AccessTable(revision, origin, seen, moved, left.grants, left.signOuts);
    }

    /**
     * Adds the tokens of a backup that this table has never known, with their grants, unless their names are taken. A token that
     * either side has revoked is gone.
     */
    AccessTable merge(AccessTable backup) {
        Set<String> saved = backup.tokens.stream().map(StoredToken::id).collect(Collectors.toSet());
        AccessTable kept = withoutTokens(token -> backup.hasSeen(token) && !saved.contains(token.id()));
        AccessTable added = backup.withoutTokens(token -> hasSeen(token) || kept.named(token.name()).isPresent());
        Map<String, Long> both = new TreeMap<>(seen);
        backup.seen.forEach((other, number) -> both.merge(other, number, Math::max));
        requireAtMost(MAX_ORIGINS, "clouds whose tokens were restored", both.size());
        return new AccessTable(revision, origin, both, joined(kept.tokens, added.tokens), joined(kept.grants, added.grants),
                kept.signOuts).withSignOuts(backup.signOuts).withinLimits();
    }

    private boolean hasSeen(StoredToken token) {
        return token.serial().number() <= seen.getOrDefault(token.serial().origin(), 0L);
    }

    private AccessTable withinLimits() {
        requireAtMost(MAX_TOKENS, "tokens in a cloud", tokens.size());
        requireAtMost(MAX_GRANTS, "grants in a cloud", grants.size());
        return this;
    }

    private static void requireAtMost(int limit, String what, long count) {
        if (count > limit) {
            throw new ApiException(409, "LimitReached", "there can be at most " + limit + " " + what);
        }
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
