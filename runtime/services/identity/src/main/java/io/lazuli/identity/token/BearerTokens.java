package io.lazuli.identity.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.lazuli.api.ApiJson;
import io.lazuli.identity.directory.Fact.Revoked;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.kernel.Clock;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import java.text.ParseException;
import java.time.Instant;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks bearer tokens, and remembers those that were genuine. */
public final class BearerTokens implements Authenticator {

    private static final int MAX_CHECKS = 2_048;
    private static final long MAX_CACHED_CHARACTERS = 16 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(BearerTokens.class);

    /** Checks a token that no key of the issuer has signed. */
    public interface Outside {
        CompletableFuture<Login> verify(SignedJWT token, JWTClaimsSet unverified);
    }

    private record Genuine(Set<String> audiences, CompletableFuture<Login> login, long expiresAtMillis) {}

    private record Parsed(SignedJWT token, JWTClaimsSet claims) {}

    private final TokenCipher cipher;
    private final IssuerAddress address;
    private final Outside outside;
    private final Clock clock;
    private final IdentityExecutor executor = new IdentityExecutor("checks of tokens", MAX_CHECKS);
    private final ClearingCache<Genuine> genuine = new ClearingCache<>(MAX_CACHED_CHARACTERS);

    public BearerTokens(TokenCipher cipher, IssuerAddress address, Outside outside) {
        this.cipher = cipher;
        this.address = address;
        this.outside = outside;
        this.clock = cipher.keys().clock();
    }

    @Override
    public CompletableFuture<Login> verify(String token, Set<String> audiences) {
        if (genuine.get(token) instanceof Genuine known) {
            return admit(known, audiences);
        }
        return executor.run(() -> check(token)).thenCompose(checked -> checked)
                .thenCompose(checked -> admit(genuine.put(token, checked, token.length()), audiences));
    }

    private CompletableFuture<Login> admit(Genuine token, Set<String> audiences) {
        if (token.expiresAtMillis() <= clock.epochMillis()) {
            return CompletableFuture.failedFuture(
                    IdentityException.refused("the token has expired at " + Instant.ofEpochMilli(token.expiresAtMillis())));
        }
        if (Collections.disjoint(token.audiences(), audiences)) {
            return CompletableFuture.failedFuture(IdentityException.refused(
                    "the token is for another audience; ask for one for " + String.join(" or ", new TreeSet<>(audiences))));
        }
        return token.login();
    }

    private CompletableFuture<Genuine> check(String text) {
        Parsed parsed = parse(text);
        JWTClaimsSet claims = parsed.claims();
        Set<String> audiences =
                claims.getAudience().stream().filter(Objects::nonNull).map(Claims::audience).collect(Collectors.toSet());
        CompletableFuture<Login> login = cipher.find(parsed.token().getHeader().getKeyID()).isEmpty()
                ? outside.verify(parsed.token(), claims)
                : CompletableFuture.completedFuture(loginOf(own(parsed, Claims.Use.ACCESS)));
        return login.thenApply(found -> new Genuine(audiences, login, found.expiresAtMillis()));
    }

    private Login loginOf(Parsed own) {
        long issuedAtMillis = Claims.issuedAtMillis(own.claims());
        if (issuedAtMillis > clock.epochMillis() + Claims.MAX_SKEW_MILLIS) {
            throw IdentityException.refused("the token is not valid yet");
        }
        return LeasedLogin.of(cipher.keys().lease(), own.token().getHeader().getKeyID(), Claims.sessionOf(own.claims()),
                Revoked.idOf(own.claims().getSubject(), own.token().serialize()), issuedAtMillis,
                own.claims().getExpirationTime().getTime());
    }

    /** The claims of an access token of this issuer that has not expired; empty for any other text. It blocks. */
    public Optional<JWTClaimsSet> accessClaims(String text) {
        try {
            return Optional.of(own(text, Claims.Use.ACCESS))
                    .filter(claims -> claims.getExpirationTime().getTime() > clock.epochMillis());
        } catch (IdentityException e) {
            if (e.reason() != IdentityException.Reason.REFUSED) {
                throw e;
            }
            LOG.debug("a text is no access token: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * The claims of a token of this issuer, whatever its audience and its time. It blocks.
     *
     * @throws IdentityException if it is none
     */
    public JWTClaimsSet own(String text, Claims.Use use) {
        return own(parse(text), use).claims();
    }

    private Parsed own(Parsed parsed, Claims.Use use) {
        if (cipher.find(parsed.token().getHeader().getKeyID()).filter(key -> hasSigned(key, parsed.token())).isEmpty()) {
            throw IdentityException.refused("the signature of the token is wrong");
        }
        if (!address.isIssuer(parsed.claims().getIssuer()) || !address.tenant().equals(parsed.claims().getClaim("tid"))) {
            throw IdentityException.refused("the token is from another issuer than " + address.issuer());
        }
        if (!Claims.isFor(use, parsed.claims())) {
            throw IdentityException.refused("the token is no " + ApiJson.word(use) + " token");
        }
        return parsed;
    }

    private static boolean hasSigned(OpenKey key, SignedJWT token) {
        try {
            return key.hasSigned(token);
        } catch (JOSEException e) {
            LOG.debug("a signature cannot be checked", e);
            return false;
        }
    }

    private static Parsed parse(String text) {
        if (text.length() > MAX_TOKEN_LENGTH) {
            throw IdentityException.refused("a token has at most " + MAX_TOKEN_LENGTH + " characters");
        }
        try {
            SignedJWT token = SignedJWT.parse(text);
            // The library skips what is no Base64, so one token would have many spellings.
            if (!Randoms.base64Url(token.getSignature().decode()).equals(token.getSignature().toString())) {
                throw new ParseException("the signature is not canonical", 0);
            }
            return new Parsed(token, token.getJWTClaimsSet());
        } catch (ParseException | RuntimeException e) {
            LOG.debug("a token cannot be read: {}", e.getClass().getSimpleName());
            throw IdentityException.refused("the token is no signed JWT");
        }
    }

    @Override
    public CompletableFuture<Principal> active(String principalId, long sinceMillis) {
        return cipher.keys().lease().decide(snapshot -> snapshot.activeSince(principalId, sinceMillis));
    }

    @Override
    public String tenantId() {
        return address.tenant();
    }

    @Override
    public String url() {
        return address.url();
    }
}
