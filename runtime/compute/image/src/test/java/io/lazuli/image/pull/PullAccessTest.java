package io.lazuli.image.pull;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsExchange;
import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.image.PullApi;
import io.lazuli.image.store.ImageStore;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.client.Trust;
import io.lazuli.packing.image.Digests;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a pull may go, and where its credentials may. */
class PullAccessTest extends PullFixture {

    private static final String LOGIN = "ada:sesame:ä";
    private static final String ENCODED = Base64.getEncoder().encodeToString(LOGIN.getBytes(UTF_8));

    @Test
    void tokensAreRenewedInMidPullAndNeverFollowARedirect() throws IOException {
        MockRegistry tokens = listed();
        MockRegistry storage = listed().push(IMAGE);
        AtomicInteger valid = new AtomicInteger();
        tokens.interceptor = request -> request.answer(
                "{\"%s\":\"t%s\"}".formatted(valid.get() == 0 ? "token" : "access_token", valid).getBytes(UTF_8));
        registry.interceptor = request -> {
            if (!request.header("Authorization").equals("Bearer t" + valid)) {
                request.answer(401, "WWW-Authenticate", "Basic realm=\"a, b\", " + challenge(tokens));
            } else if (request.uri().contains("/blobs/")) {
                valid.incrementAndGet();
                request.answer(307, "Location", "http://" + storage.address() + request.uri() + "?signature=a%2Fb");
            }
        };
        cloud.secrets.put(RegistryCredentials.conventionalName(registry.address()), LOGIN);

        pull();

        assertEquals(Collections.nCopies(2, "/token?service=shops&scope=repository:shop:pull"),
                tokens.seen.stream().map(MockRegistry.Seen::uri).toList());
        assertEquals(Set.of("Basic " + ENCODED), tokens.authorizations());
        assertEquals(Set.of(""), storage.authorizations());
        assertEquals("signature=a%2Fb", storage.seen.getLast().exchange().getRequestURI().getRawQuery());
    }

    @Test
    void aTokenThatExpiresWithoutAChallengeIsRenewed() throws IOException {
        MockRegistry tokens = listed();
        AtomicInteger valid = new AtomicInteger();
        tokens.interceptor = request -> request.answer("{\"token\":\"t%s\"}".formatted(valid).getBytes(UTF_8));
        registry.interceptor = request -> {
            if (request.header("Authorization").isEmpty()) {
                request.answer(401, "WWW-Authenticate", challenge(tokens) + ",scope=\"\"");
            } else if (request.header("Authorization").equals("Bearer t" + valid)) {
                valid.incrementAndGet();
            } else {
                request.answer(request.isFor(LAYER) ? 400 : 403, "Content-Type", "application/json");
            }
        };

        pull();

        assertEquals(Collections.nCopies(3, "/token?service=shops&scope=repository:shop:pull"),
                tokens.seen.stream().map(MockRegistry.Seen::uri).toList());
    }

    /** The storage behind a public registry chooses its certificate by the name, and its signatures cover host and path. */
    @Test
    void aSignedUrlArrivesAsItWasGiven(@TempDir Path directory) throws IOException {
        String host = "storage.localhost";
        String target = "/bucket//docker/" + Digests.of(LAYER) + "?key=a%2Fb&signature=exp=1~hmac=c+d";
        Issuer.Founded ca = Issuer.found(Issuer.THIS_MACHINE, Instant.now());
        MockRegistry storage = unlisted(Optional.of(ca.issuer().issueToServer(host, Instant.now()))).push(IMAGE);
        cloud.reachable.put(host, storage.socket());
        startNode(new Trust(List.of(Files.writeString(directory.resolve("ca"), Pem.of(List.of(ca.root()))))), LONG, LONG);
        registry.interceptor = request -> {
            if (request.isFor(LAYER)) {
                request.answer(307, "Location", "https://" + host + target);
            }
        };

        pull();

        HttpsExchange arrived = (HttpsExchange) storage.seen.getFirst().exchange();
        assertEquals(host + target, arrived.getRequestHeaders().getFirst("Host") + arrived.getRequestURI());
        assertEquals(List.of(new SNIHostName(host)), ((ExtendedSSLSession) arrived.getSSLSession()).getRequestedServerNames());
    }

    @Test
    void aChallengeBehindARedirectGetsNoCredentials() throws IOException {
        MockRegistry tokens = listed();
        tokens.contents.put("token", "{\"token\":\"anonymous\"}".getBytes(UTF_8));
        MockRegistry other = listed().push(IMAGE);
        registry.interceptor = request -> request.answer(302, "Location", "http://" + other.address() + request.uri());
        name(LOGIN);
        demand(other, "Basic " + ENCODED, "Basic");
        assertFails("answers 401");
        demand(other, "Bearer anonymous", challenge(tokens));
        pull();
        assertEquals(Set.of(""), tokens.authorizations());
    }

    @Test
    void aConfigGivesEachRegistryOnlyItsOwnEntry() {
        demand(registry, "Basic " + ENCODED, "basic realm=shops");
        name("{\"auths\":{\"127.0.0.1\":{\"auth\":\"" + ENCODED + "\"}}}");
        assertFails("lazuli secret set registry-auth.127.0.0.1_");
        name("{\"auths\":{\"" + registry.address() + "\":{}},\"credsStore\":\"desktop\"}");
        assertFails("has no password");
        for (String faulty : List.of("sesame", "{sesame", "{\"sesame\":1}", "bob:sesame")) {
            name(faulty);
            assertFalse(assertFails("the secret 'login'").contains("sesame"));
        }
        secret += PullApi.FOR_SEVERAL_REGISTRIES;
        assertFails("several registries");
        cloud.secrets.put("login", "{\"auths\":{\"https://" + registry.address() + "/v1/\":{\"auth\":\"" + ENCODED + "\"}}}");
        assertEquals(IMAGE.digest(), pull().digest());
    }

    @Test
    void anIdentityTokenIsExchanged() throws IOException {
        MockRegistry tokens = listed();
        tokens.contents.put("token", "{\"access_token\":\"fresh\"}".getBytes(UTF_8));
        demand(registry, "Bearer fresh", challenge(tokens));
        name("{\"auths\":{\"" + registry.address() + "\":{\"identitytoken\":\"a+b\"}}}");
        pull();
        assertTrue(tokens.seen.getFirst().body().endsWith("grant_type=refresh_token&refresh_token=a%2Bb"));
    }

    @Test
    void anOperatorOfOneDeploymentUsesOnlyTheSecretOfTheHost() {
        sender = new ImageStore.Sender(new DeploymentOperator("token/ci"), "blue");
        demand(registry, "Basic " + ENCODED, "Basic");
        name(LOGIN);
        assertFails("needs the role operator");
        assertEquals(List.of(), registry.seen);
        secret = "";
        cloud.secrets.put(RegistryCredentials.conventionalName(registry.address()), LOGIN);
        pull();
        assertEquals(3, Stream.of("a.b:1", "a-b:1", "a.b-1").map(RegistryCredentials::conventionalName).distinct().count());
    }

    @Test
    void aRegistryWithMirrorsIsNeverAskedAndTheyGetOnlyTheirOwnCredentials() throws IOException {
        MockRegistry empty = listed(registry.address());
        MockRegistry mirror = listed(registry.address() + "=cache").push(IMAGE);
        demand(mirror, "Basic " + ENCODED, "Basic");
        name(LOGIN);
        cloud.secrets.put(RegistryCredentials.conventionalName(registry.address()), LOGIN);
        assertFails("only through its mirrors");
        cloud.secrets.put(RegistryCredentials.conventionalName(mirror.address()), LOGIN);
        pull();
        assertEquals("/v2/cache/shop/manifests/latest?ns=" + registry.address(), mirror.seen.getFirst().uri());
        assertEquals(List.of(0, 2), List.of(registry.seen.size(), empty.seen.size()));
    }

    @Test
    void everyHopIsJudged() throws IOException {
        MockRegistry closed = unlisted(Optional.empty());
        for (String scheme : List.of("http://", "https://")) {
            registry.interceptor = request -> request.answer(307, "Location", scheme + closed.address() + "/?signature");
            assertFalse(assertFails("lazuli registry add " + closed.address()).contains("signature"));
            demand(registry, "Bearer any", "Bearer realm=\"" + scheme + closed.address() + "\"");
            assertFails(scheme.equals("http://") ? "plain HTTP" : "may not reach");
        }
        registry.interceptor = request -> request.answer(307, "Location", "ftp://" + closed.address());
        assertFails("no valid URL");
        registry.interceptor = request -> request.answer(307, "Location", "again");
        assertFails("redirects more than");
        reference = closed.address() + "/shop";
        assertFails("may not reach");
        assertEquals(List.of(), closed.seen);
    }

    /** The port of the reference is that of another mock, which has no TLS. */
    @Test
    void aPullConnectsToTheJudgedAddressAndChecksTheName(@TempDir Path directory) throws IOException {
        Issuer.Founded ca = Issuer.found(Issuer.THIS_MACHINE, Instant.now());
        MockRegistry secure = unlisted(Optional.of(ca.issuer().issueToServer("localhost", Instant.now()))).push(IMAGE);
        cloud.reachable.putAll(Map.of("localhost", secure.socket(), "127.0.0.1", secure.socket()));
        reference = "localhost:" + registry.socket().getPort() + "/shop";
        assertFails("--ca-file FILE");
        startNode(new Trust(List.of(Files.writeString(directory.resolve("ca"), Pem.of(List.of(ca.root()))))), LONG, LONG);
        assertEquals(IMAGE.digest(), pull().digest());
        reference = secure.address() + "/shop";
        assertFails("is not trusted");
    }

    @Test
    void aServerWithoutTlsIsNamedAsSuch() throws Exception {
        try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            cloud.reachable.put("localhost", (InetSocketAddress) plain.getLocalSocketAddress());
            reference = "localhost:" + plain.getLocalPort() + "/shop";
            FutureTask<String> failure = new FutureTask<>(() -> assertFails("does not speak HTTPS"));
            Thread.startVirtualThread(failure);
            try (Socket client = plain.accept()) {
                client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));
                assertTrue(failure.get().contains("--http"));
            }
        }
    }

    @Test
    void anyQuotedValueOfAChallengeIsRead() {
        Random random = new Random(TestSeed.get());
        for (int i = 0; i < 500; i++) {
            String value = random.ints(random.nextInt(12), 0, 7).mapToObj(c -> "\"\\,= a:".substring(c, c + 1))
                    .collect(Collectors.joining());
            String header = "Basic, BEARER Realm = \"" + value.replaceAll("[\"\\\\]", "\\\\$0") + "\",service=x:1";
            assertEquals(Map.of("realm", value, "service", "x:1"),
                    AuthChallenge.find(header, "bearer").orElseThrow().parameters());
        }
    }

    private void name(String value) {
        secret = "login";
        cloud.secrets.put(secret, value);
    }

    private static String challenge(MockRegistry tokens) {
        return "Bearer realm=\"http://" + tokens.address() + "/token\",service=\"shops\"";
    }

    private static void demand(MockRegistry server, String authorization, String challenge) {
        server.interceptor = request -> {
            if (!request.header("Authorization").equals(authorization)) {
                request.answer(401, "WWW-Authenticate", challenge);
            }
        };
    }

    private record DeploymentOperator(String principal) implements Caller {
        @Override
        public boolean may(Permission needed, Resource resource, String project) {
            return resource.equals(Resource.deployment("shop"));
        }

        @Override
        public boolean mayAnywhere(Permission needed) {
            return true;
        }
    }
}
