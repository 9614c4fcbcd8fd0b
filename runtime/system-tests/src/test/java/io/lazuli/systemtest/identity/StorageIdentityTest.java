package io.lazuli.systemtest.identity;

import static io.lazuli.systemtest.identity.SdkOperations.tomorrow;
import static io.lazuli.systemtest.identity.TokenCloud.ACCOUNT;
import static io.lazuli.systemtest.identity.TokenCloud.get;
import static io.lazuli.systemtest.identity.TokenCloud.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.credential.TokenCredential;
import com.azure.core.credential.TokenRequestContext;
import com.azure.core.http.HttpAuthorization;
import com.azure.core.http.HttpClient;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.data.tables.models.TableEntity;
import com.azure.data.tables.models.TableTransactionAction;
import com.azure.data.tables.models.TableTransactionActionType;
import com.azure.identity.ClientSecretCredentialBuilder;
import com.azure.identity.DeviceCodeCredentialBuilder;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.models.BlobAnalyticsLogging;
import com.azure.storage.blob.models.BlobRetentionPolicy;
import com.azure.storage.blob.models.BlobServiceProperties;
import com.azure.storage.blob.models.UserDelegationKey;
import com.azure.storage.blob.options.BlobCopyFromUrlOptions;
import com.azure.storage.blob.sas.BlobSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.sas.QueueSasPermission;
import com.azure.storage.queue.sas.QueueServiceSasSignatureValues;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.security.AccountSas;
import io.lazuli.security.SigningKey;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.DataRole;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.systemtest.identity.TokenCloud.Program;
import io.lazuli.systemtest.identity.TokenCloud.Sdks;
import io.lazuli.systemtest.workflows.RawHub;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bearer tokens, delegated signatures and accounts without keys, with Azure's SDKs over HTTPS. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.SDKS)
class StorageIdentityTest {

    private static final String NO_ROLE = "AuthorizationPermissionMismatch";
    private static final String KEYS_OFF = "KeyBasedAuthenticationNotPermitted";
    private static final String[] ALL_ROLES =
            {"blob-data-owner", "queue-data-contributor", "table-data-contributor", "workflow-data-contributor"};
    /** More than all buffers between the node and a client that does not read. */
    private static final int LARGE_BYTES = 24 << 20;

    @TempDir
    static Path files;

    @AutoClose
    private static TokenCloud site;
    private static TestCloud cloud;
    private static Program program;
    private static Sdks almighty;
    private static BlobClient hello;

    @BeforeAll
    static void start() throws IOException {
        site = new TokenCloud(Files.createDirectory(files.resolve("ca")),
                "lazuli.accounts += { name = sealed, key1 = \"" + "k".repeat(64) + "\", keys = off }\n"
                + "lazuli.analytics.flush-interval = 1s");
        cloud = site.cloud;
        cloud.command("account", "set", ACCOUNT, "--versioning", "on");
        program = site.program("almighty", ALL_ROLES);
        almighty = site.sdks(ACCOUNT, site.token(program));
        hello = almighty.blobs().createBlobContainer("files").getBlobClient("a b/hello");
        hello.upload(BinaryData.fromString("hello"));
    }

    @TestFactory
    Stream<DynamicTest> eachRoleAllowsExactlyWhatTheTableSays() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/data-roles.txt"));
        List<String> roles = lines.stream().filter(line -> line.contains(" = ")).map(line -> line.split(" = ", 2)[1]).toList();
        Map<String, String[]> rows = new LinkedHashMap<>();
        lines.stream().filter(line -> line.matches("[x-] .*")).map(line -> line.split(" +", roles.size() + 1))
                .forEach(cells -> rows.put(cells[roles.size()], cells));
        SdkOperations operations = new SdkOperations(almighty);
        assertEquals(operations.names(), rows.keySet());
        assertTrue(roles.containsAll(Stream.of(DataRole.values()).map(DataRole::word).toList()));
        return roles.stream().flatMap(role -> {
            Sdks sdks = site.sdks(ACCOUNT, site.token(site.program(role, role)));
            return rows.entrySet().stream().map(row -> DynamicTest.dynamicTest(role + ": " + row.getKey(), () -> {
                if (row.getValue()[roles.indexOf(role)].equals("x")) {
                    operations.run(row.getKey(), sdks, true);
                } else {
                    assertEquals(NO_ROLE, refusal(() -> operations.run(row.getKey(), sdks, false)));
                }
            }));
        });
    }

    @Test
    void aRoleOnOneContainerQueueTableOrHubReachesNoOther() {
        String in = " account/" + ACCOUNT;
        Sdks narrow = site.sdks(ACCOUNT, site.token(site.program("narrow", "blob-data-owner" + in + "/container/mine",
                "queue-data-contributor" + in + "/queue/mine", "table-data-contributor" + in + "/table/mine",
                "workflow-data-contributor" + in + "/hub/mine")));
        List<Consumer<String>> uses = List.of(
                name -> narrow.blobs().createBlobContainer(name.toLowerCase(Locale.ROOT)),
                name -> narrow.queues().createQueue(name.toLowerCase(Locale.ROOT)),
                name -> narrow.tables().createTable(name),
                name -> narrow.tables().getTableClient(name).submitTransaction(
                        List.of(new TableTransactionAction(TableTransactionActionType.CREATE, new TableEntity("p", "r")))),
                name -> narrow.hubs().apply(ACCOUNT + "/" + name).createTaskHub(false),
                name -> narrow.hubs().apply(ACCOUNT + "/" + name).scheduleNewOrchestrationInstance("flow"));
        for (Consumer<String> use : uses) {
            use.accept("Mine");
            assertEquals(NO_ROLE, refusal(() -> use.accept("Miner")));
        }
        assertEquals(NO_ROLE, refusal(() -> narrow.blobs().listBlobContainers().iterator().hasNext()));
        assertEquals(NO_ROLE, refusal(() -> narrow.blobs().findBlobsByTags("a = 'b'").iterator().hasNext()));
        assertEquals(NO_ROLE, refusal(() -> narrow.blobs().getUserDelegationKey(null, tomorrow())));
        assertEquals("CannotVerifyCopySource",
                refusal(() -> narrow.blobs().getBlobContainerClient("mine").getBlobClient("a").copyFromUrl(hello.getBlobUrl())));
    }

    @Test
    void aRoleInOneAccountReachesNoOther() {
        Program two = site.program("two", "blob-data-contributor account/home", "workflow-data-reader account/home");
        Sdks home = site.sdks("home", site.token(two));
        BlobClient copy = home.blobs().createBlobContainer("copies").getBlobClient("hello");
        assertEquals(NO_ROLE, refusal(() -> site.sdks("home", site.token(program)).blobs().createBlobContainer("more")));
        assertEquals(NO_ROLE, refusal(() -> almighty.hubs().apply("home/orders").createTaskHub(false)));
        assertEquals("CannotVerifyCopySource", refusal(() -> copy.copyFromUrl(hello.getBlobUrl())));
        copy.copyFromUrlWithResponse(new BlobCopyFromUrlOptions(hello.getBlobUrl())
                .setSourceAuthorization(new HttpAuthorization("Bearer", site.token(program))), null, Context.NONE);
        assertEquals("hello", copy.downloadContent().toString());

        // The owner of another account cannot draw a hub's bare name there.
        site.grant("client/two", "workflow-data-contributor");
        assertEquals(NO_ROLE, refusal(() -> home.hubs().apply("orders").createTaskHub(false)));
    }

    @Test
    void aCallWhoseMessageIsHeldBackIsJudgedWhenThatComes() {
        Program holder = site.program("holder", "workflow-data-contributor account/" + ACCOUNT);
        try (RawHub hub = site.sdks(ACCOUNT, site.token(holder)).rawHubs().apply(ACCOUNT + "/held")) {
            hub.call("CreateTaskHub", Nothing.newBuilder());
            Supplier<Status> deletion = hub.holdBack("DeleteTaskHub");
            hub.call("Hello", Nothing.newBuilder());
            cloud.command("client", "disable", "holder");
            cloud.advance(Duration.ofSeconds(3));
            assertEquals(Status.Code.UNAUTHENTICATED, deletion.get().getCode());
        }
    }

    @Test
    void alteredUnsignedAndForeignTokensGetTheChallenge() throws Exception {
        SignedJWT good = SignedJWT.parse(site.token(program));
        JWTClaimsSet claims = good.getJWTClaimsSet();
        JWSSigner stranger = new RSASSASigner(new RSAKeyGenerator(RSAKeyGenerator.MIN_KEY_SIZE_BITS).generate());
        SignedJWT foreign = new SignedJWT(
                good.getHeader(), new JWTClaimsSet.Builder(claims).issuer("https://127.0.0.1:1/other/v2.0").build());
        foreign.sign(stranger);
        String[] parts = good.serialize().split("\\.", -1);
        String longer = new JWTClaimsSet.Builder(claims).expirationTime(Date.from(tomorrow().toInstant())).build()
                .toPayload().toBase64URL().toString();
        List.of("nonsense", parts[0] + "." + longer + "." + parts[2], parts[0] + "." + parts[1] + ".",
                new PlainJWT(claims).serialize(), foreign.serialize(), site.token(program, Audiences.MANAGEMENT))
                .forEach(StorageIdentityTest::assertChallenged);
    }

    @Test
    void aTokenForWorkflowsIsNoneForStorage() {
        String token = site.token(program, Audiences.WORKFLOWS);
        site.sdks(ACCOUNT, token).hubs().apply(ACCOUNT + "/audience").createTaskHub(false);
        assertEquals(401, site.send(get(hello.getBlobUrl(), token)).statusCode());
    }

    private static void assertChallenged(String token) {
        for (String url : List.of(
                hello.getBlobUrl(), site.queueUrl(ACCOUNT) + "?comp=list", site.tableUrl(ACCOUNT) + "/Tables")) {
            HttpResponse<String> answer = site.send(get(url, token));
            assertEquals(401, answer.statusCode(), answer::body);
            assertEquals(Optional.of("InvalidAuthenticationInfo"), answer.headers().firstValue("x-ms-error-code"));
            assertEquals(List.of("Bearer authorization_uri=" + site.issuer.url() + "/" + site.issuer.tenantId()
                    + "/oauth2/authorize resource_id=https://storage.azure.com"), answer.headers().allValues("WWW-Authenticate"));
        }
        assertEquals(Status.Code.UNAUTHENTICATED, assertThrows(StatusRuntimeException.class,
                () -> site.sdks(ACCOUNT, token).hubs().apply("any").getInstanceMetadata("one", false)).getStatus().getCode());
    }

    @Test
    void theSdkAnswersTheChallengeWithATokenOfItsTenant() {
        BlobClient asked = new BlobClientBuilder().endpoint(hello.getBlobUrl()).httpClient(site.sdkHttp)
                .credential((TokenCredential) request -> TokenCloud.credential(
                        site.issuer.tenantId().equals(request.getTenantId()) ? site.token(program) : "stale").getToken(request))
                .buildClient();
        assertEquals("hello", asked.downloadContent().toString());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void azureIdentitySignsInWithAClientSecret(boolean adfs) {
        ClientSecretCredentialBuilder credential = new ClientSecretCredentialBuilder().authorityHost(site.issuer.url())
                .tenantId(adfs ? "adfs" : site.issuer.tenantId()).clientId(program.id()).clientSecret(program.secret())
                .httpClient(onLoopback());
        assertEquals("hello", new BlobClientBuilder().endpoint(hello.getBlobUrl()).httpClient(site.sdkHttp)
                .credential((adfs ? credential : credential.disableInstanceDiscovery()).build())
                .buildClient().downloadContent().toString());
    }

    /** With a GUID as the tenant, MSAL for Java would leave the port out of its refresh. */
    @Test
    void azureIdentitySignsAPersonInByADeviceCodeAndRefreshesForAnotherResource() {
        String name = "device";
        cloud.command("group", "create", name);
        site.grant("group/" + name, "blob-data-reader");
        TokenCredential credential = new DeviceCodeCredentialBuilder().authorityHost(site.issuer.url())
                .tenantId("adfs").clientId("lazuli-cli").httpClient(onLoopback())
                .challengeConsumer(asked -> site.agreeAsNewUser(name, name, asked.getVerificationUrl(), asked.getUserCode()))
                .build();
        assertEquals("hello", new BlobClientBuilder().endpoint(hello.getBlobUrl()).httpClient(site.sdkHttp).credential(credential)
                .buildClient().downloadContent().toString());
        // A second challenge would fail, because its user exists. The SDK has caches apart for requests with and without CAE.
        TokenRequestContext other = new TokenRequestContext().addScopes(site.issuer.managementScope()).setCaeEnabled(true);
        assertChallenged(credential.getToken(other).block().getToken());
    }

    private static HttpClient onLoopback() {
        return request -> {
            assertEquals(site.issuer.url(), "https://" + request.getUrl().getAuthority());
            return site.sdkHttp.send(request);
        };
    }

    @Test
    void aDelegatedSignatureAllowsWhatBothItAndItsOwnerMayUntilItIsRevoked() {
        Sdks reader = site.sdks(ACCOUNT, site.token(site.program("lender", "blob-data-reader", "queue-data-message-sender",
                "queue-delegator")));
        UserDelegationKey key = reader.blobs().getUserDelegationKey(null, tomorrow());
        BlobClient lent = signed(hello, key, values("rd").setContentDisposition("inline; a+b").setCorrelationId("42"));
        assertEquals("inline; a+b", lent.getProperties().getContentDisposition());
        assertEquals(NO_ROLE, refusal(lent::delete));
        assertEquals(NO_ROLE, refusal(signed(hello, key, values("w"))::downloadContent));
        assertEquals("AuthenticationFailed",
                refusal(signed(hello, key, values("r").setDelegatedUserObjectId(program.id()))::downloadContent));

        QueueClient orders = almighty.queues().createQueue("orders");
        QueueClient sender = new QueueClientBuilder().endpoint(orders.getQueueUrl()).httpClient(site.sdkHttp)
                .sasToken(orders.generateUserDelegationSas(
                        new QueueServiceSasSignatureValues(tomorrow(), QueueSasPermission.parse("ap")),
                        reader.queues().getUserDelegationKey(null, tomorrow()))).buildClient();
        sender.sendMessage("hello");
        assertEquals(NO_ROLE, refusal(sender::receiveMessage));

        cloud.admin().call(IssuerApi.REVOKE_DELEGATIONS, new IssuerApi.OfAccount(ACCOUNT));
        assertEquals("AuthenticationFailed", refusal(lent::downloadContent));
        assertEquals("AuthenticationFailed", refusal(() -> sender.sendMessage("again")));
    }

    @Test
    void aTokenNamesTheAuthorAndADelegatedSignatureNeitherNamesNorLearnsOne() {
        BlobClient blob = almighty.blobs().createBlobContainer("authors").getBlobClient("a");
        String token = site.token(program);
        site.send(TokenCloud.get(blob.getContainerClient().getBlobContainerUrl() + "?restype=container&comp=changes", token));
        BlobClient lent = signed(blob, almighty.blobs().getUserDelegationKey(null, tomorrow()), values("rw"));
        String sas = blob.generateUserDelegationSas(values("r"), almighty.blobs().getUserDelegationKey(null, tomorrow()));
        Function<HttpRequest.Builder, Optional<String>> author = request ->
                site.send(request.HEAD()).headers().firstValue("x-lazuli-Author");
        String address = blob.getBlobUrl() + "?provenance=true";

        blob.upload(BinaryData.fromString("by the program"));
        assertEquals(Optional.of("client/almighty"), author.apply(TokenCloud.get(address, token)));
        assertEquals(Optional.empty(), author.apply(HttpRequest.newBuilder(URI.create(address + "&" + sas))));
        lent.upload(BinaryData.fromString("by whoever has the link"), true);
        assertEquals(Optional.empty(), author.apply(TokenCloud.get(address, token)));
    }

    private static BlobServiceSasSignatureValues values(String letters) {
        return new BlobServiceSasSignatureValues(tomorrow(), BlobSasPermission.parse(letters));
    }

    private static BlobClient signed(BlobClient blob, UserDelegationKey key, BlobServiceSasSignatureValues values) {
        return new BlobClientBuilder().endpoint(blob.getBlobUrl()).sasToken(blob.generateUserDelegationSas(values, key))
                .httpClient(site.sdkHttp).buildClient();
    }

    @Test
    void aDisabledClientIsOutWithItsTokenItsSignaturesAndItsOpenStreams() throws Exception {
        String token = site.token(site.program("leaver", ALL_ROLES));
        Sdks leaver = site.sdks(ACCOUNT, token);
        BlobClient large = almighty.blobs().getBlobContainerClient("files").getBlobClient("large");
        large.upload(BinaryData.fromBytes(new byte[LARGE_BYTES]));
        String link = large.getBlobUrl() + "?"
                + large.generateUserDelegationSas(values("r"), leaver.blobs().getUserDelegationKey(null, tomorrow()));
        leaver.queues().createQueue("empty");
        CompletableFuture<HttpResponse<String>> receive = site.http.sendAsync(
                get(site.queueUrl(ACCOUNT) + "/empty/messages?lazuli-maxwait=20", token).build(), BodyHandlers.ofString());
        try (RawHub hub = leaver.rawHubs().apply(ACCOUNT + "/leaving"); InputStream byToken = open(large.getBlobUrl(), token);
                InputStream byLink = open(link, "")) {
            RawHub.Worker worker = workerWithAnItem(hub);
            CompletableFuture<?> wait = CompletableFuture.runAsync(() -> hub.finished("one"));

            cloud.command("client", "disable", "leaver");

            assertEquals(Status.Code.UNAUTHENTICATED, worker.ended.join().getCode());
            assertEquals(Status.Code.UNAUTHENTICATED,
                    Status.fromThrowable(assertThrows(CompletionException.class, wait::join)).getCode());
            assertEquals(401, receive.join().statusCode());
            List<InputStream> open = new ArrayList<>(List.of(byToken, byLink));
            Await.until("the downloads are cut", () -> open.removeIf(StorageIdentityTest::isCut) && open.isEmpty());
        }
        assertChallenged(token);
        assertEquals(403, site.send(get(link, "")).statusCode());
    }

    @Test
    void aUserWhoLeavesAGroupOrIsDisabledIsOut() {
        cloud.command("group", "create", "staff");
        site.grant("group/staff", "blob-data-reader");
        site.grant("group/staff", "workflow-data-contributor");
        String token = site.tokenOfNewUser("alice", "staff");
        BlobClient lent = signed(hello, site.sdks(ACCOUNT, token).blobs().getUserDelegationKey(null, tomorrow()), values("r"));
        assertEquals("hello", lent.downloadContent().toString());
        try (RawHub hub = site.sdks(ACCOUNT, token).rawHubs().apply(ACCOUNT + "/staff")) {
            RawHub.Worker worker = workerWithAnItem(hub);
            cloud.admin().call(UserApi.REMOVE_MEMBER, new UserApi.OfMember("staff", "user/alice"));
            assertEquals(Status.Code.PERMISSION_DENIED, worker.ended.join().getCode());
        }
        assertEquals(403, site.send(get(hello.getBlobUrl(), token)).statusCode());
        assertEquals(NO_ROLE, refusal(lent::downloadContent));

        site.grant("user/alice", "blob-data-reader");
        assertEquals("hello", lent.downloadContent().toString());
        cloud.command("user", "disable", "alice");
        assertChallenged(token);
        assertEquals("AuthenticationFailed", refusal(lent::downloadContent));
    }

    private static RawHub.Worker workerWithAnItem(RawHub hub) {
        hub.call("CreateTaskHub", Nothing.newBuilder());
        RawHub.Worker worker = hub.work();
        hub.start("one", "flow");
        worker.next();
        return worker;
    }

    private static InputStream open(String url, String token) throws IOException, InterruptedException {
        HttpResponse<InputStream> answer = site.http.send(get(url, token).build(), BodyHandlers.ofInputStream());
        assertEquals(200, answer.statusCode());
        return answer.body();
    }

    /** Reads a little for each look, so that the end of the blob is far away. */
    private static boolean isCut(InputStream download) {
        try {
            assertNotEquals(0, download.readNBytes(LARGE_BYTES / 128).length, "the whole blob has come");
            return false;
        } catch (IOException cut) {
            return true;
        }
    }

    @Test
    void anAccountWithoutKeysRefusesAllThatTheySignAndStillServesItsOwners() throws IOException {
        cloud.command("account", "create", "bare");
        Stream.of(ALL_ROLES).forEach(role -> site.grant("client/almighty", role + " account/bare"));
        Sdks byToken = site.sdks("bare", site.token(program));
        String key = cloud.command("account", "keys", "bare", "--json").json().get("key1").asText();
        Sdks byHubToken = site.sdks("bare", cloud.command("workflow", "token", "--account", "bare").text().strip());
        Path file = Files.writeString(files.resolve("note"), "hello");
        blob("put", file.toString(), "notes");
        String keyLink = blob("url", "notes/note");
        String accountSas = AccountSas.until(tomorrow().toLocalDate().plusDays(1).toString(), "bqt", "sco", "rl")
                .token("bare", SigningKey.ofBase64(key));

        cloud.command("account", "keys", "bare", "--off");

        assertEquals(KEYS_OFF, refusal(() -> byKey("bare", key).getProperties()));
        for (String url : List.of(keyLink, site.queueUrl("bare") + "?comp=list&" + accountSas,
                site.tableUrl("bare") + "/Tables?" + accountSas)) {
            assertEquals(Optional.of(KEYS_OFF), site.send(get(url, "")).headers().firstValue("x-ms-error-code"));
        }
        assertEquals(KEYS_OFF, refusal(() -> byHubToken.hubs().apply("default").getInstanceMetadata("one", false)));
        assertTrue(cloud.run("workflow", "token", "--account", "bare").error().contains("are off"));
        assertTrue(cloud.command("account", "list").text().matches("(?s).*\\nbare [^\\n]* off\\s.*"));

        blob("put", file.toString(), "notes/second");
        blob("cp", "notes/second", "notes/third");
        blob("rm", "notes/second");
        assertEquals("hello", site.send(get(blob("url", "notes/third"), "")).body());
        assertEquals("hello",
                byToken.blobs().getBlobContainerClient("notes").getBlobClient("third").downloadContent().toString());
        assertTrue(cloud.run("blob", "url", "notes/third", "--account", "bare", "--hours", "169").error().contains("7 days"));
        cloud.command("queue", "create", "jobs", "--account", "bare");

        cloud.command("account", "keys", "bare", "--on");
        assertEquals("hello", site.send(get(keyLink, "")).body());
    }

    @Test
    void logsAndMetricsNameTheKindOfCredentialsAlsoWhileTheKeysAreOff() {
        cloud.command("account", "create", "logged");
        String key = cloud.command("account", "keys", "logged", "--json").json().get("key1").asText();
        byKey("logged", key).setProperties(new BlobServiceProperties().setLogging(new BlobAnalyticsLogging().setVersion("2.0")
                .setWrite(true).setRetentionPolicy(new BlobRetentionPolicy().setEnabled(false))));
        cloud.command("account", "keys", "logged", "--off");
        Program writer = site.program("writer", "blob-data-contributor account/logged");
        BlobServiceClient blobs = site.sdks("logged", site.token(writer)).blobs();
        BlobClient note = blobs.createBlobContainer("notes").getBlobClient("note");
        signed(note, blobs.getUserDelegationKey(null, tomorrow()), values("w")).upload(BinaryData.fromString("hello"));

        BlobContainerClient logs = blobs.getBlobContainerClient("$logs");
        Supplier<String> lines = () -> logs.listBlobs().stream()
                .map(log -> logs.getBlobClient(log.getName()).downloadContent().toString()).collect(Collectors.joining());
        Await.until("the upload is logged", () -> logs.exists() && lines.get().contains("PutBlob"));
        String who = ".*;\"" + writer.id() + "\";;;;;\"client/writer\";;";
        for (String line : List.of(";CreateContainer;OAuthSuccess;.*;bearer;", ";PutBlob;SASSuccess;.*;DelegationSas;")) {
            assertTrue(lines.get().lines().anyMatch(Pattern.compile(line + who).asPredicate()), lines);
        }
        String metrics = site.send(get(cloud.adminEndpoint("node-1") + "/metrics", "t".repeat(40))).body();
        assertTrue(metrics.matches("(?s).*lazuli_storage_credentials_total\\{[^}]*kind=\"delegation_sas\".*"));
    }

    @Test
    void aBackupGoesFromAndToAccountsWithoutKeysAndKeepsThemOff() throws IOException {
        cloud.command("account", "create", "vault");
        cloud.command("account", "keys", "vault", "--off");
        Path file = Files.writeString(files.resolve("kept"), "hello");
        cloud.command("blob", "put", file.toString(), "notes", "--account", "vault");
        cloud.command("blob", "put", file.toString(), "backups", "--account", "sealed");
        String place = cloud.command("blob", "url", "backups", "--permissions", "rwdl", "--account", "sealed").text().strip()
                .replace("?", "/vault?");

        cloud.command("backup", place, "--account", "vault");
        cloud.command("restore", place, "--account", "vault", "--as", "again", "--without-secrets");

        assertTrue(cloud.command("blob", "list", "notes", "--account", "again").text().contains("kept"));
        for (String account : List.of("again", "sealed")) {
            String key = cloud.command("account", "keys", account, "--json").json().get("key1").asText();
            assertEquals(KEYS_OFF, refusal(() -> byKey(account, key).getProperties()));
        }
    }

    private static String blob(String... arguments) {
        return cloud.command(Stream.of(List.of("blob"), List.of(arguments), List.of("--account", "bare")).flatMap(List::stream)
                .toArray(String[]::new)).text().strip();
    }

    private static BlobServiceClient byKey(String account, String key) {
        return new BlobServiceClientBuilder().endpoint(site.blobUrl(account)).httpClient(site.sdkHttp)
                .credential(new StorageSharedKeyCredential(account, key)).buildClient();
    }

    /** It is the last, because it moves the cloud's time. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aTokenEndsAfterAnHourWithTheStreamOfItsWorker() {
        String token = site.token(program);
        try (RawHub hub = site.sdks(ACCOUNT, token).rawHubs().apply(ACCOUNT + "/late")) {
            RawHub.Worker worker = workerWithAnItem(hub);
            assertEquals(200, site.send(get(hello.getBlobUrl(), token)).statusCode());
            cloud.advance(Duration.ofMinutes(61));
            assertChallenged(token);
            assertEquals(Status.Code.UNAUTHENTICATED, worker.ended.join().getCode());
        }
    }
}
