package io.lazuli.net.client;

import io.lazuli.net.certificate.KeyStores;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.TrustOptions;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

/** Makes the JDK's and Vert.x's HTTP clients. All speak HTTP/1.1, follow no redirects, and check the names of servers. */
public final class HttpClients {

    private HttpClients() {}

    /** For threads that may block. The JVM's own settings of TLS hold unless {@code trust} adds to them. */
    public static HttpClient.Builder blocking(List<String> urls, Trust trust) {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        boolean plain = urls.stream().allMatch(url -> url.startsWith("http:"));
        // A client wants a context also for plain HTTP, and the default one reads every root certificate at once.
        return plain || trust.addsRoots()
                ? builder.sslContext(LazyTlsContext.of(trust)).sslParameters(new SSLParameters()) : builder;
    }

    /** The same for the nodes of one CA alone. Its URLs must have addresses, not names. */
    public static HttpClient.Builder pinned(String pin) {
        SSLParameters parameters = new SSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(PinnedTrust.NODE_SERVER_NAME)));
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .sslContext(KeyStores.context(Optional.empty(), new PinnedTrust(pin))).sslParameters(parameters);
    }

    /** A class of its own, because the command line and role hosts run without Vert.x. */
    public static final class OnEventLoops {

        private OnEventLoops() {}

        /** For bodies that are streamed. */
        public static HttpClientAgent of(Vertx vertx, HttpClientOptions options, PoolOptions pool, Trust trust) {
            return vertx.createHttpClient(options.setTrustOptions(TrustOptions.wrap(trust)), pool);
        }
    }
}
