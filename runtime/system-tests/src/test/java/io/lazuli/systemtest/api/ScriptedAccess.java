package io.lazuli.systemtest.api;

import io.lazuli.admin.access.Authority;
import io.lazuli.admin.access.Identities;
import io.lazuli.admin.tokens.AccessStore;
import io.lazuli.admin.tokens.GrantRoutes;
import io.lazuli.admin.tokens.IsolationRoutes;
import io.lazuli.admin.tokens.TokenRoutes;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.identity.IdentityGrants;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Tokens in memory, in a cloud whose project {@code shop} owns everything. */
final class ScriptedAccess implements Documents, Projects {

    private Optional<String> document = Optional.empty();

    /** Adds the routes of tokens too. */
    static Authority authority(Routes routes, Clock clock) {
        ScriptedAccess cloud = new ScriptedAccess();
        AccessStore store = new AccessStore(cloud, FormatLevel.at(FormatLevel.TEAMS), clock);
        IsolationRoutes noGaps = new IsolationRoutes(() -> new IsolationApi.Findings(List.of()), store, null, cloud, clock);
        noGaps.addTo(routes);
        new TokenRoutes(store, cloud, clock, new Random(1), noGaps).addTo(routes);
        Script script = new Script();
        AccessApi.Grant ofAnn = new AccessApi.Grant("user/ann", "blob-data-reader", "account/shop/container/pics", "shop",
                "admin", clock.epochMillis());
        new GrantRoutes(store, script.fake(IdentityGrants.class, Map.of("add", ofAnn, "remove", List.of(ofAnn),
                "list", (Script.Reply) asked -> asked[0].equals("user/ann") ? List.of(ofAnn) : List.of())), cloud, clock,
                noGaps).addTo(routes);
        return new Authority(store, cloud, entry -> CompletableFuture.completedStage(null),
                new Identities(script.fake(Authenticator.class, Map.of()), browsers(script, clock)));
    }

    /** Every code signs in the user ann. */
    private static BrowserSignIn browsers(Script script, Clock clock) {
        Principal ann = new Principal(Principal.Kind.USER, "1", "ann", "", "", Principal.LOCAL, List.of(), List.of());
        Login login = script.fake(Login.class,
                Map.of("current", CompletableFuture.completedFuture(ann), "expiresAtMillis", clock.epochMillis() + 60_000,
                        "issuedAtMillis", clock.epochMillis(), "isInPerson", true));
        return script.fake(BrowserSignIn.class, Map.of(
                "begin", CompletableFuture.completedFuture("https://login.example/authorize"),
                "resume", CompletableFuture.completedFuture(login),
                "finish", CompletableFuture.completedFuture(new BrowserSignIn.Arrival("of-ann", "/#/tokens", login))));
    }

    @Override
    public synchronized CompletionStage<Optional<String>> read(String name) {
        return CompletableFuture.completedStage(document);
    }

    @Override
    public synchronized CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        document = Optional.of(change.apply(document));
        return CompletableFuture.completedStage(document.orElseThrow());
    }

    @Override
    public CompletionStage<List<Project>> list() {
        return CompletableFuture.completedStage(List.of(new Project("default", "", false), new Project("shop", "shop", true)));
    }

    @Override
    public CompletionStage<Optional<String>> of(Resource resource) {
        return CompletableFuture.completedStage(Optional.of(resource.kind() == Resource.Kind.PROJECT ? resource.name() : "shop"));
    }

    @Override
    public CompletionStage<Ownership> ownership() {
        return CompletableFuture.completedStage(new Ownership(Map.of()));
    }
}
