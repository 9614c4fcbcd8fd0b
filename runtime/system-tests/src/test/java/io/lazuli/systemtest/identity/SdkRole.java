package io.lazuli.systemtest.identity;

import com.azure.core.credential.TokenCredential;
import com.azure.core.credential.TokenRequestContext;
import com.azure.core.exception.HttpResponseException;
import com.azure.core.util.BinaryData;
import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.data.tables.models.TableEntity;
import com.azure.identity.ClientSecretCredentialBuilder;
import com.azure.identity.ManagedIdentityCredentialBuilder;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueServiceClientBuilder;
import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.CloudService;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;

/** Uses Azure's SDKs as an application does. The query of a request says what for. */
public final class SdkRole implements WebRole {

    private RoleContext context;
    private TokenCredential managed;

    /** Without the two variables the credential would call a link-local address. */
    @Override
    public void onStart(RoleContext started) {
        context = started;
        local(System.getenv("IDENTITY_ENDPOINT"));
        Objects.requireNonNull(System.getenv("IDENTITY_HEADER"));
        managed = new ManagedIdentityCredentialBuilder().build();
    }

    private static URI local(String url) {
        if (!url.matches("https?://(127\\.0\\.0\\.1|localhost):.*")) {
            throw new IllegalStateException(url + " is not on loopback");
        }
        return URI.create(url);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String answer;
        try {
            answer = answer(exchange.getRequestURI().getQuery().split("&", -1));
        } catch (HttpResponseException e) {
            answer = "refused with " + e.getResponse().getStatusCode();
        }
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
    }

    private String answer(String[] words) {
        String blobs = context.endpoint(CloudService.BLOB);
        return switch (words[0]) {
            case "token" -> managed.getTokenSync(new TokenRequestContext().addScopes(words[1] + "/.default")).getToken();
            case "endpoint" -> context.endpoint(CloudService.valueOf(words[1]));
            case "workflows" -> context.workflowConnectionString();
            case "account" -> throughBlob(local(blobs).resolve(words[1]).toString(), managed);
            case "client" -> throughBlob(blobs, new ClientSecretCredentialBuilder().tenantId("adfs").clientId(words[1])
                    .clientSecret(words[2])
                    .authorityHost("https://" + local(context.endpoint(CloudService.ISSUER)).getAuthority()).build());
            default -> throughTable(throughQueue(throughBlob(blobs, managed)));
        };
    }

    private static String throughBlob(String endpoint, TokenCredential credential) {
        BlobClient blob = new BlobServiceClientBuilder().endpoint(endpoint).credential(credential).buildClient()
                .createBlobContainer(newName()).getBlobClient("a");
        blob.upload(BinaryData.fromString("stored"));
        return blob.downloadContent().toString();
    }

    private String throughQueue(String text) {
        QueueClient queue = new QueueServiceClientBuilder().endpoint(context.endpoint(CloudService.QUEUE)).credential(managed)
                .buildClient().createQueue(newName());
        queue.sendMessage(text);
        return queue.receiveMessage().getBody().toString();
    }

    private String throughTable(String text) {
        TableClient table = new TableServiceClientBuilder().endpoint(context.endpoint(CloudService.TABLE)).credential(managed)
                .buildClient().createTable(newName());
        table.createEntity(new TableEntity("p", "r").addProperty("text", text));
        return (String) table.getEntity("p", "r").getProperty("text");
    }

    private static String newName() {
        return "n" + UUID.randomUUID().toString().replace("-", "");
    }
}
