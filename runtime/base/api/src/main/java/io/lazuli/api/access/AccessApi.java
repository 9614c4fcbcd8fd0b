package io.lazuli.api.access;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import java.util.List;

/**
 * Named tokens, and the table of grants. A principal is {@code token/NAME}, {@code user/NAME}, {@code group/NAME},
 * {@code client/NAME} or {@code deployment/NAME}. A role is {@code runner}, {@code reader}, {@code operator} or {@code owner};
 * all but tokens can also have data roles, {@code data-granter} and {@code directory-reader}. A scope is the text form of a
 * {@link GrantScope}.
 */
public final class AccessApi {

    public static final Endpoint<Empty, Identity> WHOAMI = Endpoint.get(
            "/whoami", Permission.READ, Empty.class, Identity.class, "Tells any valid token who it is, and its grants")
            .on(Target.ANY);
    public static final Endpoint<Empty, Tokens> TOKENS = Endpoint.get(
            "/tokens", Permission.OWN, Empty.class, Tokens.class, "Lists the tokens that were made in the caller's scopes")
            .on(Target.ANY);
    public static final Endpoint<CreateToken, Created> CREATE_TOKEN = Endpoint.put(
            "/tokens/{name}", Permission.OWN, CreateToken.class, Created.class,
            "Makes a token, and shows it this once").answering(201).revealing(Reveals.SECRETS)
            .on(Target.ANY);
    public static final Endpoint<OfToken, Revoked> REVOKE_TOKEN = Endpoint.delete(
            "/tokens/{name}", Permission.OWN, OfToken.class, Revoked.class, "Ends a token with its grants and sessions")
            .on(Target.ANY);
    /** The role {@code data-granter} admits this and the next two, for the containers of its scope. */
    public static final Endpoint<ListGrants, Grants> GRANTS = Endpoint.get(
            "/grants", Permission.OWN, ListGrants.class, Grants.class, "Lists the grants within the caller's scopes")
            .on(Target.ANY);
    public static final Endpoint<AddGrant, Granted> ADD_GRANT = Endpoint.post(
            "/grants", Permission.OWN, AddGrant.class, Granted.class,
            "Gives a principal a role in a scope; runner, reader, operator and owner replace each other there")
            .on(Target.ANY);
    public static final Endpoint<RemoveGrant, Grant> REMOVE_GRANT = Endpoint.delete(
            "/grants", Permission.OWN, RemoveGrant.class, Grant.class, "Takes away a principal's role in a scope")
            .on(Target.ANY);

    /** How every named token begins. */
    public static final String TOKEN_PREFIX = "lazuli_";
    public static final long DEFAULT_TOKEN_SECONDS = 90L * 24 * 3_600;
    public static final long MAX_TOKEN_SECONDS = 3_660L * 24 * 3_600;

    private AccessApi() {}

    /**
     * @param by {@code token}, {@code session}, {@code sign-in} for a token of the issuer, or {@code loopback} if none is needed
     * @param expiresAtMillis of a named token
     * @param project the only one in which the caller has grants
     * @param projects all in which it has grants; a grant on the cloud names none
     * @param grants its own, and those of its groups
     * @param profile of a user, client or deployment
     */
    public record Identity(String principal, String by, @Omittable Long expiresAtMillis, @Omittable String project,
            List<String> projects, List<Grant> grants, @Omittable Profile profile) {}

    /** The display name and the mail address may be empty. */
    public record Profile(String id, String displayName, String mail, List<String> groups) {}

    /** @param project is the scope or owns it; empty for the cloud */
    public record Grant(String principal, String role, String scope, String project, String grantedBy, long grantedAtMillis) {}

    public record Tokens(List<Token> tokens) {}

    /**
     * @param scope in which it was made; the owners of that scope manage it
     * @param state {@code active} or {@code expired}
     * @param grants those within the caller's scopes
     */
    public record Token(String name, String scope, String state, String createdBy, long createdAtMillis, long expiresAtMillis,
            List<Grant> grants) {}

    public record OfToken(@InPath String name) {}

    public record CreateToken(@InPath String name, @InBody(optional = true) NewToken token) {}

    /**
     * @param role of its first grant; without one it has no grant
     * @param scope of the token and of that grant; without one, the request's project, else the default project
     * @param seconds until its end; without them 90 days, or less if the caller may not give so many
     */
    public record NewToken(@Omittable String role, @Omittable String scope, @Omittable Long seconds) {}

    /** @param secret what a client sends as its token */
    public record Created(Token token, String secret, List<String> warnings) {

        /** Without the secret. */
        @Override
        public String toString() {
            return "Created[" + token + "]";
        }
    }

    /** @param madeByIt the tokens that it has made, which stay valid */
    public record Revoked(String name, List<String> madeByIt) {}

    public record ListGrants(
            @InQuery(value = "Only those of this principal", ignoresEmpty = true) String principal,
            @InQuery(value = "Only those on this scope, or within this account", ignoresEmpty = true) String scope) {}

    public record Grants(List<Grant> grants) {}

    public record AddGrant(@InBody NewGrant grant) {}

    /** @param scope without one, the request's project, else the default project */
    public record NewGrant(String principal, String role, @Omittable String scope) {}

    public record Granted(Grant grant, List<String> warnings) {}

    public record RemoveGrant(
            @InQuery(value = "Such as token/ci or user/alice", fallback = "") String principal,
            @InQuery(value = "Without one, the request's project, else the default project", ignoresEmpty = true) String scope,
            @InQuery(value = "Without one, all roles there; the reply is the first of them", ignoresEmpty = true) String role) {}
}
