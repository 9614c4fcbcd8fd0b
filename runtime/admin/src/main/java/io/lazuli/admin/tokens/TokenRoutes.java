package io.lazuli.admin.tokens;

import io.lazuli.api.Call;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.access.AccessApi;
import io.lazuli.kernel.Clock;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/** The routes of tokens and grants. They admit every owner, and {@link Delegation} keeps each within its scopes. */
public final class TokenRoutes {

    private final AccessStore store;
    private final Projects projects;
    private final Clock clock;
    private final RandomGenerator random;
    private final boolean hasAdminToken;

    /** A scope that exists and is the caller's, and whether the code in it runs without a sandbox. */
    private record Place(Scope scope, boolean unconfined) {}

    /** @param random must be secure, and serve any thread */
    public TokenRoutes(AccessStore store, Projects projects, Clock clock, RandomGenerator random, boolean hasAdminToken) {
        this.store = store;
        this.projects = projects;
        this.clock = clock;
        this.random = random;
        this.hasAdminToken = hasAdminToken;
    }

    public void addTo(Routes routes) {
        routes.serve(AccessApi.TOKENS, (request, call) -> tokens(call));
        routes.serve(AccessApi.CREATE_TOKEN, this::create);
        routes.serve(AccessApi.REVOKE_TOKEN, this::revoke);
        routes.serve(AccessApi.GRANTS, this::grants);
        routes.serve(AccessApi.ADD_GRANT, (request, call) -> grant(request.grant(), call));
        routes.serve(AccessApi.REMOVE_GRANT, this::removeGrant);
    }

    private CompletionStage<AccessApi.Tokens> tokens(Call call) {
        return store.read().thenApply(table -> {
            Delegation rights = rights(table, call);
            List<Grant> grants = rights.grants();
            return new AccessApi.Tokens(rights.tokens().stream().filter(token -> isListed(token.home(), call))
                    .map(token -> shown(token, grants)).toList());
        });
    }

    private CompletionStage<AccessApi.Created> create(AccessApi.CreateToken request, Call call) {
        String name = Delegation.checkedName(request.name());
        Optional<Role> role = Optional.ofNullable(request.token().role()).map(Role::parse);
        Optional<Long> seconds = Optional.ofNullable(request.token().seconds());
        Resource resource = scopeOf(request.token().scope(), call);
        call.note("token/" + name + ", " + role.map(Role::word).orElse("no role") + " on " + resource);
        String secret = TokenText.random(random);
        Delegation.Minted minted = new Delegation.Minted(randomId(), TokenText.hash(secret), randomId());
        return placeOf(resource, call).thenCompose(place -> store
                .give(table -> rights(withoutLongEnded(table), call).create(name, place.scope(), role, seconds, minted))
                .thenApply(table -> {
                    StoredToken token = table.named(name).orElseThrow();
                    List<String> warnings = new ArrayList<>(role.map(first -> warnings(first, place)).orElse(List.of()));
                    if (!hasAdminToken) {
                        warnings.add("lazuli.admin.token is not set, so every program on the nodes' machine owns the cloud"
                                + " without a token");
                    }
                    return new AccessApi.Created(shown(token, table.grants()), secret, warnings);
                }));
    }

    private AccessTable withoutLongEnded(AccessTable table) {
        return table.withoutTokens(token -> token.hasEndedAt(clock.settledMillis() - AccessTable.KEEP_ENDED_MILLIS));
    }

    private CompletionStage<AccessApi.Revoked> revoke(AccessApi.OfToken request, Call call) {
        String name = Delegation.checkedName(request.name());
        call.note("token/" + name);
        AtomicReference<List<String>> madeByIt = new AtomicReference<>();
        return store.update(table -> {
            Delegation rights = rights(table, call);
            AccessTable after = rights.revoke(name);
            StoredToken token = table.named(name).orElseThrow();
            actsOn(token.home(), call);
            madeByIt.set(rights.tokens().stream()
                    .filter(other -> other.createdBy().equals(token.principal()) && !other.equals(token)
                            && other.createdAtMillis() >= token.createdAtMillis() && !other.hasEndedAt(rights.nowMillis()))
                    .map(StoredToken::name).toList());
            return after;
        }).thenApply(table -> new AccessApi.Revoked(name, madeByIt.get()));
    }

    private CompletionStage<AccessApi.Grants> grants(AccessApi.ListGrants request, Call call) {
        Optional<String> principal = Optional.ofNullable(request.principal()).map(Delegation::checkedPrincipal);
        Optional<String> resource = Optional.ofNullable(request.scope()).map(Resource::parse).map(Resource::toString);
        return store.read().thenApply(table -> new AccessApi.Grants(rights(table, call).grants().stream()
                .filter(grant -> principal.map(grant.principal()::equals).orElse(true))
                .filter(grant -> resource.map(grant.scope().resource()::equals).orElse(isListed(grant.scope(), call)))
                .map(Grant::shown).toList()));
    }

    private CompletionStage<AccessApi.Granted> grant(AccessApi.NewGrant request, Call call) {
        String principal = Delegation.checkedPrincipal(request.principal());
        Role role = Role.parse(request.role());
        Resource resource = scopeOf(request.scope(), call);
        call.note(principal + ", " + role.word() + " on " + resource);
        return placeOf(resource, call).thenCompose(place -> store
                .give(table -> rights(table, call).grant(principal, role, place.scope()))
                .thenApply(table -> {
                    List<String> warnings = new ArrayList<>(warnings(role, place));
                    table.tokens().stream()
                            .filter(token -> token.principal().equals(principal) && !token.home().contains(place.scope())
                                    && !token.createdBy().equals(call.caller().principal()))
                            .forEach(token -> warnings.add(token.createdBy() + " has made " + principal + " in "
                                    + token.home().resource() + ", and may hold it"));
                    return new AccessApi.Granted(table.grants().stream()
                            .filter(grant -> grant.isOn(principal, resource.toString())).findFirst().orElseThrow().shown(),
                            warnings);
                }));
    }

    private CompletionStage<AccessApi.Grant> removeGrant(AccessApi.RemoveGrant request, Call call) {
        String principal = Delegation.checkedPrincipal(request.principal());
        Resource resource = scopeOf(request.scope(), call);
        call.note(principal + " on " + resource);
        AtomicReference<Grant> removed = new AtomicReference<>();
        return store.update(table -> {
            Grant grant = rights(table, call).grantOn(principal, resource);
            actsOn(grant.scope(), call);
            removed.set(grant);
            return table.withoutGrants(grant::equals);
        }).thenApply(table -> removed.get().shown());
    }

    /** The cloud is never implied. */
    private static Resource scopeOf(String text, Call call) {
        return text == null ? Resource.project(call.project().orElse(Resource.DEFAULT_PROJECT)) : Resource.parse(text);
    }

    private CompletionStage<Place> placeOf(Resource resource, Call call) {
        if (resource.equals(Resource.CLOUD)) {
            return CompletableFuture.completedStage(new Place(Scope.CLOUD, true));
        }
        return projects.of(resource).thenCombine(projects.list(), (owner, all) -> {
            Scope scope = Scope.of(resource, owner.orElseThrow(() -> resource.notFound()));
            if (!scope.allows(call.caller(), Permission.OWN)) {
                throw Role.lacking(Permission.OWN, Optional.of(resource));
            }
            Project project = all.stream().filter(known -> known.name().equals(scope.project())).findFirst()
                    .orElseThrow(() -> Resource.project(scope.project()).notFound());
            actsOn(scope, call);
            boolean runsCode = resource.kind() == Resource.Kind.PROJECT || resource.kind() == Resource.Kind.DEPLOYMENT;
            return new Place(scope, !project.sandbox() && runsCode);
        });
    }

    private static List<String> warnings(Role role, Place place) {
        if (!place.unconfined() || !role.allows(Permission.OPERATE)) {
            return List.of();
        }
        if (place.scope().equals(Scope.CLOUD)) {
            return role == Role.OWNER ? List.of()
                    : List.of("an operator of the cloud can run code without a sandbox, which amounts to owning the cloud");
        }
        return List.of("the project " + place.scope().project() + " has no sandbox, so to operate there amounts to owning the"
                + " cloud: its code can read the nodes' files and keys");
    }

    private static void actsOn(Scope scope, Call call) {
        call.actsOn(Resource.parse(scope.resource()), scope.project());
    }

    private static boolean isListed(Scope scope, Call call) {
        return call.project().map(scope.project()::equals).orElse(true);
    }

    private AccessApi.Token shown(StoredToken token, List<Grant> grants) {
        return new AccessApi.Token(token.name(), token.home().resource(),
                token.hasEndedAt(clock.epochMillis()) ? "expired" : "active", token.createdBy(), token.createdAtMillis(),
                token.expiresAtMillis(),
                grants.stream().filter(grant -> grant.principal().equals(token.principal())).map(Grant::shown).toList());
    }

    private Delegation rights(AccessTable table, Call call) {
        return Delegation.of(table, call.caller(), clock.epochMillis());
    }

    private String randomId() {
        return HexFormat.of().toHexDigits(random.nextLong());
    }
}
