package io.lazuli.image.pull;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.net.client.FixedAddressCall;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageJson;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks one registry or mirror for one repository, and answers its challenges. Its tokens serve only one pull. Blocks. */
final class RegistrySession {

    /** One of the registry, one of a server to which it redirects, and one for a token that has just expired. */
    private static final int MAX_CHALLENGES = 3;

    private final RegistryHttp http;
    private final RegistryList.Location location;
    private final Optional<RegistryCredentials> credentials;
    private final Map<HttpOrigin, String> authorizations = new ConcurrentHashMap<>();

    RegistrySession(RegistryHttp http, RegistryList.Location location, Optional<RegistryCredentials> credentials) {
        this.http = http;
        this.location = location;
        this.credentials = credentials;
    }

    RegistryList.Location location() {
        return location;
    }

    /**
     * Returns an answer with the status 200 or 206, which the caller closes.
     *
     * @param kind {@code manifests} or {@code blobs}
     */
    FixedAddressCall get(String kind, String tagOrDigest, Map<String, String> headers) throws IOException {
        URI url = location.base().resolve("/v2/" + location.repository() + "/" + kind + "/" + tagOrDigest
                + location.mirrored().map(registry -> "?" + parameter("ns", registry)).orElse(""));
        for (int challenges = 0; ; challenges++) {
            RegistryHttp.Response response = http.get(url, headers, authorizations);
            int status = response.call().status();
            if (status == 200 || status == 206) {
                return response.call();
            }
            try (FixedAddressCall call = response.call()) {
                HttpOrigin origin = HttpOrigin.of(response.url());
                if (status == 401 && challenges < MAX_CHALLENGES && authorize(response)) {
                    continue;
                }
                // ECR refuses an expired token without a challenge. A request without the token gets one.
                if ((status == 400 || status == 403) && challenges == 0 && authorizations.remove(origin) != null) {
                    continue;
                }
                throw isDenial(status) && isOwn(origin) ? RegistryErrors.denied(location.address(), credentials)
                        : RegistryErrors.answered(origin, call,
                                location.repository() + (Digests.isValid(tagOrDigest) ? "@" : ":") + tagOrDigest,
                                location.address());
            }
        }
    }

    /** Returns whether there is something new to try. A server behind a redirect gets at most an anonymous token. */
    private boolean authorize(RegistryHttp.Response response) throws IOException {
        HttpOrigin origin = HttpOrigin.of(response.url());
        Optional<RegistryCredentials> own = credentials.filter(any -> isOwn(origin));
        String header = response.call().header("WWW-Authenticate");
        Optional<AuthChallenge> bearer = AuthChallenge.find(header, "bearer");
        Optional<String> next = bearer.isPresent() ? Optional.of("Bearer " + token(response.url(), bearer.get(), own))
                : AuthChallenge.find(header, "basic").flatMap(any -> own).map(RegistrySession::basic);
        return next.isPresent() && !next.get().equals(authorizations.put(origin, next.get()));
    }

    private String token(URI asked, AuthChallenge challenge, Optional<RegistryCredentials> own) throws IOException {
        URI realm = HttpOrigin.resolve(asked, challenge.parameters().getOrDefault("realm", ""))
                .orElseThrow(() -> new RegistryException(HttpOrigin.of(asked) + " names no valid token server"));
        try (FixedAddressCall call = askForToken(realm, challenge, own)) {
            if (call.status() != 200) {
                throw isDenial(call.status()) ? RegistryErrors.denied(location.address(), own)
                        : RegistryErrors.answered(HttpOrigin.of(realm), call, "a token", location.address());
            }
            JsonNode json = ImageJson.parse(call.readNBytes(PullLimits.MAX_ANSWER_BYTES), "its answer");
            return Stream.of("token", "access_token").map(field -> ImageJson.text(json, field))
                    .filter(token -> token.matches("[!-~]+")).findFirst()
                    .orElseThrow(() -> new ImageException("its answer has no token"));
        } catch (ImageException e) {
            throw new RegistryException("the token server " + HttpOrigin.of(realm) + " is faulty: " + e.getMessage());
        }
    }

    private FixedAddressCall askForToken(URI realm, AuthChallenge challenge, Optional<RegistryCredentials> own)
            throws IOException {
        String scopes = Optional.ofNullable(challenge.parameters().get("scope")).filter(scope -> !scope.isBlank())
                .orElse("repository:" + location.repository() + ":pull");
        String query = Stream.concat(
                Stream.ofNullable(challenge.parameters().get("service")).map(service -> parameter("service", service)),
                Stream.of(scopes.split(" ")).map(scope -> parameter("scope", scope))).collect(Collectors.joining("&"));
        if (own.isPresent() && !own.get().identityToken().isEmpty()) {
            return http.post(realm,
                    query + "&client_id=lazuli&grant_type=refresh_token&"
                            + parameter("refresh_token", own.get().identityToken()));
        }
        return http.get(URI.create(realm + (realm.getRawQuery() == null ? "?" : "&") + query), Map.of(),
                own.map(login -> Map.of(HttpOrigin.of(realm), basic(login))).orElse(Map.of())).call();
    }

    private boolean isOwn(HttpOrigin origin) {
        return origin.equals(HttpOrigin.of(location.base()));
    }

    private static boolean isDenial(int status) {
        return status == 401 || status == 403;
    }

    private static String basic(RegistryCredentials login) {
        return "Basic " + login.basic();
    }

    private static String parameter(String name, String value) {
        return name + "=" + URLEncoder.encode(value, UTF_8);
    }
}
