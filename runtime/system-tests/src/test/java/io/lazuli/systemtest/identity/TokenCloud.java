package io.lazuli.systemtest.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.azure.core.credential.AccessToken;
import com.azure.core.credential.TokenCredential;
import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.queue.QueueServiceClient;
import com.azure.storage.queue.QueueServiceClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.durabletask.DurableTaskClient;
import com.microsoft.durabletask.DurableTaskGrpcClientBuilder;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Empty;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.directory.Urls;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.certificate.Pem;
import io.lazuli.security.identity.Audiences;
import io.lazuli.systemtest.workflows.Channels;
import io.lazuli.systemtest.workflows.RawHub;
import io.lazuli.systemtest.workflows.SecureClouds;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.function.Executable;
import reactor.core.publisher.Mono;

/** A cloud in production mode that requires TLS, and programs that sign in to it. All addresses are on loopback. */
final class TokenCloud implements AutoCloseable {

    static final String ACCOUNT = "shop";

    private static final String NODE = "node-1";
    private static final int MAX_FORMS = 4;
    private static final Pattern HIDDEN = Pattern.compile("type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)");
    private static final Pattern ACTION = Pattern.compile(" action=\"([^\"]*)");

    final TestCloud cloud;
    final IssuerApi.Issuer issuer;
    final java.net.http.HttpClient http;
    final HttpClient sdkHttp;
    private final Path ca;
    private final ManagedChannel workflows;

    /** A client of the issuer. */
    record Program(String name, String id, String secret) {}

    /** @param ca an empty directory */
    TokenCloud(Path ca, String settings) throws IOException {
        this.ca = ca;
        cloud = SecureClouds.start(ca, settings);
        SSLContext tls = KeyStores.context(Optional.empty(), KeyStores.trusting(Pem.certificatesOf(ca.resolve("ca.pem"))));
        // The JDK would send cookies that have a Max-Age in the form of RFC 2965, which no browser does.
        CookieManager cookies = new CookieManager(null, (url, cookie) -> {
            cookie.setVersion(0);
            return true;
        });
        http = java.net.http.HttpClient.newBuilder().sslContext(tls).cookieHandler(cookies)
                .followRedirects(java.net.http.HttpClient.Redirect.NORMAL).build();
        sdkHttp = new JdkHttpClientBuilder(java.net.http.HttpClient.newBuilder().sslContext(tls)).build();
        workflows = newChannel();
        issuer = cloud.admin().call(IssuerApi.ISSUER, new Empty());
        assertEquals("127.0.0.1", URI.create(issuer.url()).getHost());
        cloud.command("account", "create", ACCOUNT);
    }

    /** @param grants as {@link #grant} takes them */
    Program program(String name, String... grants) {
        IssuerApi.ClientSecret made = cloud.admin().call(IssuerApi.CREATE_CLIENT,
                new IssuerApi.CreateClient(name, new IssuerApi.NewClient("", List.of(), List.of())));
        Stream.of(grants).forEach(grant -> grant("client/" + name, grant));
        return new Program(name, made.client().id(), made.secret());
    }

    /** @param grant a role, and after a blank its scope unless that is the account */
    void grant(String principal, String grant) {
        String[] words = grant.split(" ", 2);
        cloud.admin().call(AccessApi.ADD_GRANT, new AccessApi.AddGrant(
                new AccessApi.NewGrant(principal, words[0], words.length == 1 ? "account/" + ACCOUNT : words[1])));
    }

    String token(Program program, String audience) {
        return ask("token", Map.of("grant_type", "client_credentials", "client_id", program.id(),
                "client_secret", program.secret(), "scope", audience + "/.default")).get("access_token").asText();
    }

    String token(Program program) {
        return token(program, Audiences.STORAGE);
    }

    /** A new user signs in by a device code. */
    String tokenOfNewUser(String name, String group) {
        JsonNode device = ask("devicecode",
                Map.of("client_id", IssuerApi.COMMAND_LINE_CLIENT, "scope", Audiences.STORAGE + "/.default"));
        agreeAsNewUser(name, group, device.get("verification_uri").asText(), device.get("user_code").asText());
        return ask("token", Map.of("grant_type", "urn:ietf:params:oauth:grant-type:device_code",
                "client_id", IssuerApi.COMMAND_LINE_CLIENT, "device_code", device.get("device_code").asText()))
                .get("access_token").asText();
    }

    /** Fills in the issuer's forms as a new browser would. */
    void agreeAsNewUser(String name, String group, String url, String userCode) {
        String password = "a long password of " + group;
        cloud.admin().call(UserApi.CREATE_USER,
                new UserApi.CreateUser(name, new UserApi.NewUser("", "", List.of(group), false, password)));
        ((CookieManager) http.cookieHandler().orElseThrow()).getCookieStore().removeAll();
        HttpResponse<String> page = send(HttpRequest.newBuilder(URI.create(url)));
        for (int forms = 0; forms < MAX_FORMS && !page.body().contains("go back to the command line"); forms++) {
            Map<String, String> fields = new HashMap<>(Map.of("username", name, "password", password, "code", userCode));
            String html = page.body();
            fields.keySet().removeIf(field -> !html.contains("name=\"" + field + "\""));
            HIDDEN.matcher(html).results().forEach(hidden -> fields.put(hidden.group(1), hidden.group(2)));
            page = post(page.uri().resolve(ACTION.matcher(html).results().findFirst()
                    .orElseThrow(() -> new AssertionError(html)).group(1).replace("&amp;", "&")), fields);
        }
    }

    private JsonNode ask(String endpoint, Map<String, String> fields) {
        HttpResponse<String> answer = post(URI.create(issuer.url() + "/adfs/oauth2/" + endpoint), fields);
        assertEquals(200, answer.statusCode(), answer::body);
        return ApiJson.tree(answer.body());
    }

    private HttpResponse<String> post(URI url, Map<String, String> fields) {
        return send(HttpRequest.newBuilder(url).header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(Urls.form(fields))));
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.timeout(Await.PATIENCE).build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    /** @param token empty for none */
    static HttpRequest.Builder get(String url, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).header("x-ms-version", "2021-12-02");
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }

    static TokenCredential credential(String token) {
        return request -> Mono.just(new AccessToken(token, OffsetDateTime.MAX));
    }

    String blobUrl(String account) {
        return cloud.blobEndpoint(NODE) + "/" + account;
    }

    String queueUrl(String account) {
        return cloud.queueEndpoint(NODE) + "/" + account;
    }

    String tableUrl(String account) {
        return cloud.tableEndpoint(NODE) + "/" + account;
    }

    /** The SDKs of all services with one token. */
    Sdks sdks(String account, String token) {
        TokenCredential credential = credential(token);
        return new Sdks(
                new BlobServiceClientBuilder().endpoint(blobUrl(account)).credential(credential).httpClient(sdkHttp)
                        .buildClient(),
                new QueueServiceClientBuilder().endpoint(queueUrl(account)).credential(credential).httpClient(sdkHttp)
                        .buildClient(),
                new TableServiceClientBuilder().endpoint(tableUrl(account)).credential(credential).httpClient(sdkHttp)
                        .buildClient(),
                hub -> new DurableTaskGrpcClientBuilder().grpcChannel(Channels.toHub(workflows, hub, token)).build(),
                hub -> new RawHub(newChannel(), hub, token));
    }

    /** @param rawHubs each has a connection of its own, and must be closed */
    record Sdks(BlobServiceClient blobs, QueueServiceClient queues, TableServiceClient tables,
            Function<String, DurableTaskClient> hubs, Function<String, RawHub> rawHubs) {}

    private ManagedChannel newChannel() {
        try {
            return Grpc.newChannelBuilder(URI.create(cloud.workflowEndpoint(NODE)).getAuthority(),
                    TlsChannelCredentials.newBuilder().trustManager(ca.resolve("ca.pem").toFile()).build()).build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Azure's name of the error with which a service refuses the call. */
    static String refusal(Executable call) {
        RuntimeException failure = assertThrows(RuntimeException.class, call);
        if (failure instanceof StatusRuntimeException grpc && grpc.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
            return grpc.getStatus().getDescription().replaceFirst(":.*", "");
        }
        if (failure instanceof HttpResponseException http && http.getResponse().getStatusCode() == 403) {
            return http.getResponse().getHeaderValue(HttpHeaderName.fromString("x-ms-error-code"));
        }
        throw failure;
    }

    @Override
    public void close() {
        workflows.shutdownNow();
        http.shutdownNow();
        cloud.close();
    }
}
