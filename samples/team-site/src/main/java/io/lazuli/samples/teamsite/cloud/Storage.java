package io.lazuli.samples.teamsite.cloud;

import com.azure.core.http.HttpMethod;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.policy.HttpPipelineSyncPolicy;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import io.lazuli.samples.teamsite.base.Settings;
import java.time.Duration;
import org.springframework.stereotype.Service;

/** The blobs of the project's account. */
@Service
public final class Storage {

    private static final int MAX_TRIES = 5;
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(300);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(4);

    private final BlobServiceClient blobs;
    private final Identity identity;

    public Storage(Settings settings, Identity identity) {
        this.identity = identity;
        blobs = new BlobServiceClientBuilder().endpoint(settings.require("AZURE_STORAGEBLOB_RESOURCEENDPOINT"))
                .credential(identity.credential()).addPolicy(new AskForProvenance())
                .retryOptions(
                        new RequestRetryOptions(RetryPolicyType.EXPONENTIAL, MAX_TRIES, null, FIRST_BACKOFF, MAX_BACKOFF, null))
                .buildClient();
    }

    /** The properties of a blob then come with its file id and author. The SDK has no option for that. */
    private static final class AskForProvenance extends HttpPipelineSyncPolicy {

        @Override
        protected void beforeSendingRequest(HttpPipelineCallContext context) {
            HttpRequest request = context.getHttpRequest();
            if (request.getHttpMethod() == HttpMethod.HEAD && request.getUrl().getQuery() == null) {
                request.setUrl(request.getUrl() + "?provenance=true");
            }
        }
    }

    public BlobContainerClient container(String name) {
        return blobs.getBlobContainerClient(name);
    }

    public SmallBlobReader smallBlobReader(String container) {
        return new SmallBlobReader(container(container).getBlobContainerUrl(), blobs.getServiceVersion().getVersion(),
                identity.token("https://storage.azure.com"));
    }

    /** The account as grants name it. */
    public String scope() {
        return "account/" + account();
    }

    public String account() {
        return blobs.getAccountName();
    }
}
