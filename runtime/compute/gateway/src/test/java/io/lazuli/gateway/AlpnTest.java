package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestSeed;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Area.GATEWAY)
class AlpnTest extends GatewayFixture {

    @TempDir
    private Path directory;

    @Test
    void theClientOfTheJdkSendsLargeBodiesSideBySideInTheVersionThatTheNodeOffers() throws Exception {
        secure(directory, TlsMode.REQUIRED);
        int echoPort = await(plainVertx().createHttpServer()
                .requestHandler(request -> request.body().onSuccess(request.response()::end))
                .listen(0, LOOPBACK).toCompletionStage()).actualPort();
        SSLContext tls = KeyStores.context(Optional.empty(), KeyStores.trusting(new CaDirectory(directory).authorities()));
        HttpClient client = HttpClient.newBuilder().sslContext(tls).build();
        closedLater(client::shutdownNow);
        byte[] body = new byte[2 << 20];
        new Random(TestSeed.get()).nextBytes(body);
        for (HttpClient.Version version : List.of(HttpClient.Version.HTTP_2, HttpClient.Version.HTTP_1_1)) {
            start("http2 = " + (version == HttpClient.Version.HTTP_2));
            list(instance(0, echoPort, InstanceState.READY));
            HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/.lazuli/roles/shop/web/"))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
            List<CompletableFuture<HttpResponse<byte[]>>> answers =
                    Stream.generate(() -> client.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())).limit(4).toList();
            for (CompletableFuture<HttpResponse<byte[]>> answer : answers) {
                assertEquals(version, await(answer).version());
                assertArrayEquals(body, await(answer).body());
            }
        }
    }
}
