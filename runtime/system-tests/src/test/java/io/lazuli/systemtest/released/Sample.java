package io.lazuli.systemtest.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** What all checks of the sample content share; {@code js/sample.mjs} writes that content and is its specification. */
final class Sample {

    private static final int TRY_TIMEOUT_SECONDS = 30;
    /** So that nothing ends while it is looked at. */
    private static final Duration MARGIN = Duration.ofHours(1);

    private Sample() {}

    /** Whether something that expires is still there. If not, this prints that it is not checked. */
    static boolean lasts(String what, OffsetDateTime written, Duration time) {
        boolean lasts = OffsetDateTime.now().isBefore(written.plus(time).minus(MARGIN));
        if (!lasts) {
            System.out.println("No longer checked, " + time.toDays() + " days after " + written + ": " + what);
        }
        return lasts;
    }

    static void assertSays(Cloud cloud, String text, String... command) {
        String said = cloud.command(command).text();
        assertTrue(said.contains(text), () -> List.of(command) + " lacks '" + text + "': " + said);
    }

    /** Waits until a visitor of the deployment's host gets this. The gateway is the proxy, so that no name is resolved. */
    static void awaitPage(Cloud cloud, String deployment, String body) {
        URI gateway = URI.create(cloud.gatewayEndpoint(cloud.nodeIds().getFirst()));
        HttpRequest get = HttpRequest.newBuilder(URI.create("http://" + deployment + ".localhost:" + gateway.getPort() + "/"))
                .timeout(Await.PATIENCE).build();
        AtomicReference<String> last = new AtomicReference<>();
        try (var visitor = java.net.http.HttpClient.newBuilder().version(Version.HTTP_1_1)
                .proxy(ProxySelector.of(new InetSocketAddress(gateway.getHost(), gateway.getPort()))).build()) {
            Await.until(() -> deployment + " answers '" + body + "' instead of '" + last.get() + "'", Await.PATIENCE, () -> {
                last.set(visitor.sendAsync(get, HttpResponse.BodyHandlers.ofString()).join().body());
                return last.get().equals(body);
            });
        }
    }

    static HttpClient http() {
        return new JdkHttpClientBuilder().build();
    }

    static RequestRetryOptions retries() {
        return new RequestRetryOptions(RetryPolicyType.FIXED, 4, TRY_TIMEOUT_SECONDS, 500L, 500L, null);
    }

    /** The same bytes for the same name: a chain of SHA-256. */
    static byte[] bytes(String name, int length) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            byte[] out = new byte[length];
            byte[] block = sha.digest(name.getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < length; i += block.length) {
                System.arraycopy(block, 0, out, i, Math.min(block.length, length - i));
                block = sha.digest(block);
            }
            return out;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    static void await(String what, BooleanSupplier condition) {
        Await.until(what, condition);
    }
}
