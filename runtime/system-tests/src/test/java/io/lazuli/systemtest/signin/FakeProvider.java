package io.lazuli.systemtest.signin;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.api.ApiJson;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** An outside provider on loopback whose keys and claims a test decides. Its code is the id token that it hands back. */
final class FakeProvider implements AutoCloseable {

    private final HttpServer server;
    volatile RSAKey key = newKey();
    volatile boolean away;
    /** What a sign-in gets; empty for none. It refuses every refresh. */
    volatile String refreshToken = "";
    /** What its userinfo endpoint answers. Without a subject that endpoint fails. */
    volatile Map<String, Object> userInfo = Map.of();

    FakeProvider() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            boolean refresh = form.contains("grant_type=refresh_token");
            byte[] body = ApiJson.write(switch (exchange.getRequestURI().getPath()) {
                case "/keys" -> new JWKSet(key).toJSONObject();
                case "/userinfo" -> userInfo;
                case "/token" -> refresh ? Map.of("error", "invalid_grant") : Map.of("access_token", "opaque",
                        "refresh_token", refreshToken, "id_token", form.replaceFirst("(?:.*&)?code=([^&]*).*", "$1"));
                default -> Map.of("issuer", issuer(), "authorization_endpoint", issuer() + "/authorize",
                        "token_endpoint", issuer() + "/token", "jwks_uri", issuer() + "/keys",
                        "userinfo_endpoint", issuer() + "/userinfo", "scopes_supported", List.of("openid"));
            });
            exchange.sendResponseHeaders(away ? 503 : refresh ? 400 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    JWTClaimsSet.Builder claims(String subject, String audience, long nowMillis) {
        return new JWTClaimsSet.Builder().issuer(issuer()).subject(subject).audience(audience).issueTime(new Date(nowMillis))
                .expirationTime(new Date(nowMillis + TimeUnit.HOURS.toMillis(1)));
    }

    String sign(JWTClaimsSet.Builder claims) throws JOSEException {
        SignedJWT token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(), claims.build());
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }

    static RSAKey newKey() {
        try {
            return new RSAKeyGenerator(2_048).keyIDFromThumbprint(true).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
