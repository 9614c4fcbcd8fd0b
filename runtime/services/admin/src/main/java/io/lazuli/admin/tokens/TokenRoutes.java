package io.lazuli.admin.tokens;

import io.lazuli.api.Attempt;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.access.GrantScope;
import io.lazuli.kernel.Clock;
import io.lazuli.service.projects.Projects;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/** The routes of named tokens. They admit every owner, and {@link Delegation} keeps each within its scopes. */
public final class TokenRoutes {

    private static final int MARK_CHARS = 8;

    private final AccessStore store;
    private final Projects projects;
    private final Clock clock;
    private final RandomGenerator random;
    private final IsolationRoutes isolation;

    /** @param random must be secure, and serve any thread */
    public TokenRoutes(AccessStore store, Projects projects, Clock clock, RandomGenerator random, IsolationRoutes isolation) {
        this.store = store;
        this.projects = projects;
        this.clock = clock;
        this.random = random;
        this.isolation = isolation;
    }

    public void addTo(Routes routes) {
        routes.serve(AccessApi.TOKENS, (request, call) -> tokens(call));
        routes.serve(AccessApi.CREATE_TOKEN, this::create);
        routes.serve(AccessApi.REVOKE_TOKEN, this::revoke);
    }

    private CompletionStage<AccessApi.Tokens> tokens(Call call) {
        return store.read().thenApply(table -> {
            Delegation rights = rights(table, call.caller());
            List<Grant> grants = rights.grants();
            return new AccessApi.Tokens(rights.tokens().stream().filter(token -> isListed(token.home(), call))
                    .map(token -> shown(token, grants)).toList());
        });
    }

    private CompletionStage<AccessApi.Created> create(AccessApi.CreateToken request, Call call) {
        String name = Delegation.checkedName(request.name());
        Optional<Role> role = Optional.ofNullable(request.token().role()).map(Role::parse);
        Optional<Long> seconds = Optional.ofNullable(request.token().seconds());
        Resource resource = Place.named(request.token().scope(), call);
        role.ifPresent(first -> IdentityRoles.requireFit(first.word(), GrantScope.of(resource)));
        call.note("token/" + name + ", " + role.map(Role::word).orElse("no role") + " on " + resource);
        String secret = TokenText.random(random);
        Optional<Attempt> attempt = call.attempt();
        // Half of the id stays random, or the sessions of a revoked token could come back with its id.
        String id = attempt.map(own -> HexFormat.of().toHexDigits((int) own.mark()) + randomId().substring(MARK_CHARS))
                .orElseGet(this::randomId);
        Delegation.Minted minted = new Delegation.Minted(id, TokenText.hash(secret), randomId());
        return SignedInCaller.newest(call.caller()).thenCompose(caller -> Place
                .find(GrantScope.of(resource), projects, caller, call).thenCompose(place -> store
                        .give(table -> rights(withoutLongEnded(withoutOwn(table, name, attempt, caller)), caller)
                                .create(name, place.scope(), role, seconds, minted))
                        .thenCompose(table -> isolation.addedTo(role.map(place::warnings).orElse(List.of()))
                                .thenApply(warnings -> new AccessApi.Created(
                                        shown(table.named(name).orElseThrow(), table.grants()), secret, warnings)))));
    }

    /** The secret of an earlier attempt was lost with its answer. */
    private static AccessTable withoutOwn(AccessTable table, String name, Optional<Attempt> attempt, Caller caller) {
        return table.withoutTokens(token -> token.name().equals(name) && token.createdBy().equals(caller.principal())
                && attempt.filter(own -> own.mayReplaceShort(HexFormat.fromHexDigits(token.id(), 0, MARK_CHARS))).isPresent());
    }

    private AccessTable withoutLongEnded(AccessTable table) {
        return table.withoutTokens(token -> token.hasEndedAt(clock.settledMillis() - AccessTable.KEEP_ENDED_MILLIS));
    }

    private CompletionStage<AccessApi.Revoked> revoke(AccessApi.OfToken request, Call call) {
        String name = Delegation.checkedName(request.name());
        call.note("token/" + name);
        AtomicReference<List<String>> madeByIt = new AtomicReference<>();
        return SignedInCaller.newest(call.caller()).thenCompose(caller -> store.update(table -> {
            Delegation rights = rights(table, caller);
            AccessTable after = rights.revoke(name);
            StoredToken token = table.named(name).orElseThrow();
            call.actsOn(Resource.parse(token.home().resource()), token.home().project());
            madeByIt.set(rights.tokens().stream()
                    .filter(other -> other.createdBy().equals(token.principal()) && !other.equals(token)
                            && other.createdAtMillis() >= token.createdAtMillis() && !other.hasEndedAt(rights.nowMillis()))
                    .map(StoredToken::name).toList());
            return after;
        })).thenApply(table -> new AccessApi.Revoked(name, madeByIt.get()));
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

    private Delegation rights(AccessTable table, Caller caller) {
        return Delegation.of(table, caller, clock.epochMillis());
    }

    private String randomId() {
        return HexFormat.of().toHexDigits(random.nextLong());
    }
}
