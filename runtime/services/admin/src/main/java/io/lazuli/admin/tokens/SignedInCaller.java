package io.lazuli.admin.tokens;

import io.lazuli.api.ApiException;
import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.access.GrantScope;
import io.lazuli.kernel.Failures;
import io.lazuli.security.identity.DataRole;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.RoleGrant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A user, client or deployment that has signed in at the issuer, as its login knew it at one moment. */
public record SignedInCaller(Login login, Principal who, String principal, List<Grant> grants) implements GrantedCaller {

    /** Of a principal in the table of tokens, whose size is bounded, and in the audit log. A token has no more. */
    static final int MAX_PRINCIPAL_CHARS = 69;

    private static final Pattern PLAIN = Pattern.compile("[!-~&&[^\"\\\\]]{1," + MAX_PRINCIPAL_CHARS + "}");
    private static final int MAX_LABEL_CHARS = 60;

    /** A name that an outside provider has made long or odd gives way to the id. */
    public static SignedInCaller of(Login login, Principal who) {
        String name = PLAIN.matcher(who.text()).matches() ? who.text()
                : who.kind().name().toLowerCase(Locale.ROOT) + "/" + who.id();
        return new SignedInCaller(login, who, name, who.grants().stream().flatMap(grant -> Role.find(grant.role())
                .map(role -> new Grant(grant.holder(), role, scopeOf(grant), grant.grantedBy(), grant.grantedAtMillis()))
                .stream()).toList());
    }

    /** Who gives or takes rights does so with those that it has now. Other callers stay as they are. */
    static CompletionStage<Caller> newest(Caller admitted) {
        return admitted instanceof SignedInCaller caller
                ? explained(caller.login.newest()).thenApply(now -> of(caller.login, now))
                : CompletableFuture.completedStage(admitted);
    }

    /** The same result, which fails with 401 or 503 in place of an {@link IdentityException}. */
    public static <T> CompletionStage<T> explained(CompletionStage<T> result) {
        return result.exceptionally(failure -> {
            if (!(Failures.cause(failure) instanceof IdentityException known)) {
                throw new CompletionException(Failures.cause(failure));
            }
            throw switch (known.reason()) {
                case REFUSED -> new ApiException(401, "Unauthorized", known.getMessage());
                case UNAVAILABLE -> new ApiException(503, "Unavailable", known.getMessage());
            };
        });
    }

    /** The scopes in which it has a role that includes no {@link Permission}. */
    public Stream<Scope> scopesOf(String role) {
        return who.grants().stream().filter(grant -> grant.role().equals(role)).map(SignedInCaller::scopeOf);
    }

    @Override
    public boolean mayWriteBlobs(String account, String container, String project) {
        GrantScope wanted = new GrantScope(Resource.account(account), GrantScope.CONTAINER, container);
        return may(Permission.OPERATE, wanted.resource(), project)
                || Stream.of(DataRole.BLOB_DATA_CONTRIBUTOR, DataRole.BLOB_DATA_OWNER).flatMap(role -> scopesOf(role.word()))
                        .anyMatch(own -> own.project().equals(project) && GrantScope.parse(own.resource()).includes(wanted));
    }

    @Override
    public Optional<SignIn> signIn() {
        return Optional.of(new SignIn(who.id(), login.issuedAtMillis()));
    }

    @Override
    public boolean isInPerson() {
        return who.kind() == Principal.Kind.USER && login.isInPerson();
    }

    /** A deployment counts for the project whose data it has without a grant. */
    @Override
    public String share() {
        return who.grants().stream().filter(grant -> who.kind() == Principal.Kind.DEPLOYMENT && grant.grantedBy().isEmpty())
                .map(RoleGrant::project).findFirst().or(this::onlyProject).map(name -> Resource.project(name).toString())
                .orElse(principal);
    }

    @Override
    public AccessApi.Identity identity(String by) {
        List<AccessApi.Grant> all = who.grants().stream().map(grant -> new AccessApi.Grant(grant.holder(), grant.role(),
                grant.scope(), grant.project(), grant.grantedBy(), grant.grantedAtMillis())).toList();
        return new AccessApi.Identity(principal, by, null, onlyProject().orElse(null), projects(), all,
                new AccessApi.Profile(who.id(), who.displayName(), who.mail(), who.groups()));
    }

    /** What an outside provider calls the person, whose name is an opaque subject. */
    public Optional<String> label() {
        return Optional.of(Stream.of(who.displayName(), who.mail()).filter(text -> who.isOutside() && !text.isBlank())
                .map(text -> text.substring(0, Math.min(text.length(), MAX_LABEL_CHARS))).collect(Collectors.joining(", ")))
                .filter(text -> !text.isEmpty());
    }

    private static Scope scopeOf(RoleGrant grant) {
        return new Scope(grant.scope(), grant.project());
    }
}
