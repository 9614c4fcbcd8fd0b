package io.lazuli.admin.tokens;

import io.lazuli.api.ApiException;
import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.access.GrantScope;
import io.lazuli.security.identity.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * What one caller may see and change of a table. An owner acts on the tokens that were made within its scopes, and on the grants
 * within its scopes. Refusals are {@link ApiException}s. Pure.
 */
record Delegation(AccessTable table, Caller caller, long nowMillis) {

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9._-]{0,61}[a-z0-9])?");
    /** The longest life of a token that a signed-in person makes. */
    private static final Duration OF_PERSON = Duration.ofSeconds(AccessApi.DEFAULT_TOKEN_SECONDS);
    /** The same for a client or a deployment. Its own tokens last as long, and it can always get the next. */
    private static final Duration OF_PROGRAM = Duration.ofHours(1);

    /** What is random of a new token. */
    record Minted(String id, String hash, String origin) {}

    /** The caller gets the grants that it has in this table. Those that have admitted its request may be seconds old. */
    static Delegation of(AccessTable table, Caller admitted, long nowMillis) {
        if (!(admitted instanceof TokenCaller named)) {
            return new Delegation(table, admitted, nowMillis);
        }
        StoredToken token = table.named(named.token().name()).filter(found -> found.id().equals(named.token().id()))
                .orElseThrow(() -> new ApiException(401, "Unauthorized", "this token was revoked"));
        return new Delegation(table, table.callerOf(token), nowMillis);
    }

    static String checkedName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new ApiException(400, "InvalidName", "the name of a token must have 1 to 63 characters: a-z and 0-9,"
                    + " with hyphens, dots and underscores between them");
        }
        return name;
    }

    /** For a principal that is no user, group, client or deployment. */
    static String checkedPrincipal(String principal) {
        if (!principal.startsWith(StoredToken.PRINCIPAL_PREFIX)) {
            throw ApiException.invalid("a principal is token/NAME, user/NAME, group/NAME, client/NAME or deployment/NAME");
        }
        checkedName(principal.substring(StoredToken.PRINCIPAL_PREFIX.length()));
        return principal;
    }

    List<StoredToken> tokens() {
        return table.tokens().stream().filter(token -> owns(token.home()))
                .sorted(Comparator.comparing(StoredToken::name)).toList();
    }

    List<Grant> grants() {
        return table.grants().stream().filter(grant -> owns(grant.scope()))
                .sorted(Comparator.comparing(Grant::principal).thenComparing(grant -> grant.scope().resource())).toList();
    }

    /** @param role of its first grant, which is on its home */
    AccessTable create(String name, Scope home, Optional<Role> role, Optional<Long> seconds, Minted minted) {
        requireOwner(home);
        if (table.named(name).isPresent()) {
            throw new ApiException(409, "TokenExists", "the name '" + name + "' is taken by another token");
        }
        String makerId = caller instanceof TokenCaller named ? named.token().makerId()
                : caller.signIn().map(Caller.SignIn::principalId).orElse(null);
        StoredToken token = new StoredToken(name, minted.id(), minted.hash(), home, caller.principal(), nowMillis,
                endMillis(seconds), table.nextSerial(minted.origin()), makerId);
        AccessTable more = table.with(token);
        return role.map(first -> more.with(newGrant(token.principal(), first, home))).orElse(more);
    }

    /** A token cannot prolong itself by making another. */
    private long endMillis(Optional<Long> seconds) {
        long wantedSeconds = seconds.orElse(AccessApi.DEFAULT_TOKEN_SECONDS);
        if (wantedSeconds < 1 || wantedSeconds > AccessApi.MAX_TOKEN_SECONDS) {
            throw ApiException.invalid(
                    "a token lasts from one second to " + TimeUnit.SECONDS.toDays(AccessApi.MAX_TOKEN_SECONDS) + " days");
        }
        if (caller instanceof SignedInCaller signedIn) {
            boolean person = signedIn.who().kind() == Principal.Kind.USER;
            Duration longest = person ? OF_PERSON : OF_PROGRAM;
            if (wantedSeconds > longest.toSeconds() && seconds.isPresent()) {
                throw new ApiException(403, "Forbidden", "a token that " + caller.principal() + " makes lasts "
                        + (person ? longest.toDays() + " days" : longest.toMinutes() + " minutes") + " at most");
            }
            wantedSeconds = Math.min(wantedSeconds, longest.toSeconds());
        }
        long wanted = nowMillis + TimeUnit.SECONDS.toMillis(wantedSeconds);
        long own = caller instanceof TokenCaller named ? named.token().expiresAtMillis() : Long.MAX_VALUE;
        if (wanted > own && seconds.isPresent()) {
            throw new ApiException(403, "Forbidden",
                    "a token cannot outlast the one that makes it, and yours ends at " + Instant.ofEpochMilli(own));
        }
        return Math.min(wanted, own);
    }

    AccessTable revoke(String name) {
        StoredToken token = managed(name);
        if (!table.grantsOf(token.principal()).stream().allMatch(grant -> owns(grant.scope()))) {
            throw new ApiException(403, "Forbidden",
                    "the token '" + name + "' has grants beyond your scopes; you can remove those that are within them");
        }
        return table.withoutTokens(token::equals);
    }

    /** The token must be the caller's to manage: a foreign grant would change its only project, and bar its revocation. */
    AccessTable grant(String principal, Role role, Scope scope) {
        requireOwner(scope);
        managed(principal.substring(StoredToken.PRINCIPAL_PREFIX.length()));
        return table.with(newGrant(principal, role, scope));
    }

    Grant grantOn(String principal, Resource resource) {
        return grants().stream().filter(grant -> grant.isOn(principal, resource.toString())).findFirst()
                .orElseThrow(() -> noGrant(caller, principal, "grant", GrantScope.of(resource)));
    }

    /** Whoever does not own the scope learns nothing of its grants. */
    static ApiException noGrant(Caller caller, String principal, String what, GrantScope scope) {
        Resource resource = scope.resource();
        boolean known = resource.kind() == Resource.Kind.PROJECT || resource.equals(Resource.CLOUD);
        return known && !caller.may(Permission.OWN, resource, resource.name())
                ? Role.lacking(Permission.OWN, Optional.of(resource))
                : new ApiException(404, "GrantNotFound", principal + " has no " + what + " on " + scope + " within your scopes");
    }

    private Grant newGrant(String principal, Role role, Scope scope) {
        return new Grant(principal, role, scope, caller.principal(), nowMillis);
    }

    private StoredToken managed(String name) {
        StoredToken token = table.named(name)
                .orElseThrow(() -> new ApiException(404, "TokenNotFound", "there is no token '" + name + "'"));
        if (!owns(token.home())) {
            throw new ApiException(403, "Forbidden", "the token '" + name + "' was not made within your scopes");
        }
        return token;
    }

    void requireOwner(Scope scope) {
        if (!owns(scope)) {
            throw Role.lacking(Permission.OWN, Optional.of(Resource.parse(scope.resource())));
        }
    }

    private boolean owns(Scope scope) {
        return scope.allows(caller, Permission.OWN);
    }
}
