package io.lazuli.samples.teamsite.web;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Settings;
import io.lazuli.samples.teamsite.cloud.Management;
import io.lazuli.samples.teamsite.people.Person;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Tells who has sent a request. The gateway has signed that person in. Other code on the network can reach this port past the
 * gateway, so only the gateway's signed assertion counts, and none of its plain headers.
 */
@Component
public final class SignIn {

    private static final Logger LOG = LoggerFactory.getLogger(SignIn.class);
    private static final int ISSUER_TIMEOUT_MILLIS = 10_000;
    /** A new signing key is learned after so long at the latest. */
    private static final int MIN_KEY_FETCH_INTERVAL_MILLIS = 1_000;

    record Discovery(@JsonProperty("jwks_uri") URI jwksUri) {}

    private final Settings settings;
    private final Management management;
    private volatile DefaultJWTProcessor<SecurityContext> verifier;

    SignIn(Settings settings, Management management) {
        this.settings = settings;
        this.management = management;
    }

    public Person personOf(HttpServletRequest request) {
        String assertion = request.getHeader("X-Lazuli-Assertion");
        if (assertion == null) {
            throw Refusal.of(401, "Please sign in.");
        }
        try {
            JWTClaimsSet claims = verifier().process(assertion, null);
            if (!"user".equals(claims.getStringClaim("idtyp"))) {
                throw Refusal.forbidden("This site is for people. Programs reach its documents through their container.");
            }
            return new Person(claims.getSubject(), claims.getStringClaim("preferred_username"), claims.getStringClaim("name"),
                    Objects.requireNonNullElse(claims.getStringClaim("email"), ""), groupsIn(claims).stream().sorted().toList());
        } catch (IOException | KeySourceException e) {
            LOG.warn("The issuer's keys cannot be read: {}", e.toString());
            throw Refusal.busy("Your sign-in cannot be checked just now.");
        } catch (ParseException | BadJOSEException | JOSEException e) {
            LOG.warn("An assertion from {} is refused: {}", request.getRemoteAddr(), e.toString());
            throw Refusal.of(401, "Please sign in again.");
        }
    }

    /** An assertion leaves out the groups of somebody who has very many. */
    private List<String> groupsIn(JWTClaimsSet claims) throws ParseException {
        List<String> groups = claims.getStringListClaim("groups");
        return groups != null ? groups
                : management.principal(claims.getSubject()).map(Management.Principal::groups).orElse(List.of());
    }

    /** It does not compare {@code iss}: the nodes of a cloud may name themselves differently, but have the same keys. */
    private DefaultJWTProcessor<SecurityContext> verifier() throws IOException {
        if (verifier == null) {
            DefaultResourceRetriever issuer = new DefaultResourceRetriever(ISSUER_TIMEOUT_MILLIS, ISSUER_TIMEOUT_MILLIS);
            URI discovery = URI.create(settings.require("LAZULI_ISSUER_URL") + "/.well-known/openid-configuration");
            URI keys = Json.read(issuer.retrieveResource(discovery.toURL()).getContent(), Discovery.class).jwksUri();
            DefaultJWTProcessor<SecurityContext> made = new DefaultJWTProcessor<>();
            made.setJWSKeySelector(new JWSVerificationKeySelector<>(JWSAlgorithm.RS256, JWKSourceBuilder
                    .create(keys.toURL(), issuer).rateLimited(MIN_KEY_FETCH_INTERVAL_MILLIS).outageTolerant(true).build()));
            made.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>("urn:lazuli:assertion:" + settings.deployment(),
                    new JWTClaimsSet.Builder().claim("token_use", "assertion").build(), Set.of("sub", "exp")));
            verifier = made;
        }
        return verifier;
    }
}
