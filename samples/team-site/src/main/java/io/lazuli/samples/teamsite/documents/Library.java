package io.lazuli.samples.teamsite.documents;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpMethod;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.rest.Response;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobBeginCopySourceRequestConditions;
import com.azure.storage.blob.models.BlobErrorCode;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobProperties;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlobBeginCopyOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.common.Utility;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The container of a site, which is the truth about its documents. */
record Library(BlobContainerClient container) {

    static final int PAGE_SIZE = 1_000;
    /** So long the cloud keeps what is overwritten or deleted. */
    static final Duration KEPT = Duration.ofDays(30);

    /** A list by prefix goes on with other paths, so its pages are short. */
    private static final int VERSIONS_PAGE_SIZE = 100;
    private static final HttpHeaderName ERROR_CODE = HttpHeaderName.fromString("x-ms-error-code");

    /** A former content. Its id is the time at which it was written. */
    record Version(String path, String id, String etag, long size, Provenance provenance) {

        public Instant writtenAt() {
            return Instant.parse(id);
        }
    }

    static Library of(Storage storage, Site site) {
        return new Library(storage.container(site.container()));
    }

    /** From now on, what is overwritten or deleted stays as a version. */
    void keepVersions() {
        try (HttpResponse answer = send(put(container.getBlobContainerUrl() + "?restype=container&comp=keepversions"))) {
            if (answer.getStatusCode() / 100 != 2) {
                throw Refusal.busy("The library cannot keep versions just now, so nothing is changed. The storage answers "
                        + answer.getStatusCode() + " " + answer.getHeaderValue(ERROR_CODE) + ".");
            }
        }
    }

    BlobClient blob(String path) {
        return container.getBlobClient(path);
    }

    /** A missing container is a failure: during a restore it does not mean that the documents are deleted. */
    Optional<Blob> find(String path) {
        return find(blob(path));
    }

    static Optional<Blob> find(BlobClient blob) {
        try {
            Response<BlobProperties> answer = blob.getPropertiesWithResponse(null, null, Context.NONE);
            return Optional.of(Blob.of(answer.getValue(), Provenance.of(
                    blob.getBlobName(), name -> answer.getHeaders().getValue(HttpHeaderName.fromString("x-lazuli-" + name)))));
        } catch (BlobStorageException e) {
            if (BlobErrorCode.BLOB_NOT_FOUND.equals(e.getErrorCode())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** By name. It asks for further pages as they are needed. */
    Stream<BlobItem> list(String prefix) {
        return container.listBlobs(new ListBlobsOptions().setPrefix(prefix).setMaxResultsPerPage(PAGE_SIZE), null).stream();
    }

    /** The newest first. */
    List<Version> versions(String path) {
        return history(path).versions();
    }

    FileHistory history(String path) {
        return VersionListing.read(path, marker -> listPage("include=versions,copy&maxresults=" + VERSIONS_PAGE_SIZE
                + "&prefix=" + Utility.urlEncode(path) + "&marker=" + Utility.urlEncode(marker)));
    }

    /** It may leave out blobs that exist. */
    Map<String, Blob> findMany(Collection<String> paths) {
        return BlobLookup.find(paths, (firstPath, maxBlobs) ->
                listPage("include=metadata,copy&maxresults=" + maxBlobs + "&startFrom=" + Utility.urlEncode(firstPath)));
    }

    private byte[] listPage(String query) {
        try (HttpResponse answer = send(new HttpRequest(HttpMethod.GET,
                container.getBlobContainerUrl() + "?restype=container&comp=list&provenance=true&" + query))) {
            return requireSuccess(answer).getBodyAsBinaryData().toBytes();
        }
    }

    /**
     * Has the cloud move a blob to a free path. A repeat goes on with what an earlier request has begun.
     *
     * @return false if a large blob is still being copied, so that the request must be repeated
     */
    boolean move(String from, String etag, String to) {
        HttpRequest request = put(blob(to).getBlobUrl() + "?comp=move&source=" + Utility.urlEncode(from))
                .setHeader(HttpHeaderName.fromString("x-ms-source-if-match"), '"' + etag + '"');
        try (HttpResponse answer = send(request)) {
            return requireSuccess(answer).getStatusCode() != 202;
        }
    }

    private static HttpRequest put(String url) {
        return new HttpRequest(HttpMethod.PUT, url).setHeader(HttpHeaderName.CONTENT_LENGTH, "0");
    }

    /** For the requests that Azure lacks, and for which its SDK has no method. */
    private HttpResponse send(HttpRequest request) {
        return container.getHttpPipeline().sendSync(
                request.setHeader(HttpHeaderName.fromString("x-ms-version"), container.getServiceVersion().getVersion()),
                Context.NONE);
    }

    private static HttpResponse requireSuccess(HttpResponse answer) {
        if (answer.getStatusCode() / 100 != 2) {
            throw new BlobStorageException(
                    "The storage answers " + answer.getStatusCode() + " " + answer.getHeaderValue(ERROR_CODE), answer, null);
        }
        return answer;
    }

    BlobClient blob(Version version) {
        return blob(version.path()).getVersionClient(version.id());
    }

    /** Lets a write succeed only on the blob that was found, or on none. */
    static BlobRequestConditions unchanged(Optional<Blob> found) {
        return found.map(blob -> new BlobRequestConditions().setIfMatch(blob.etag()))
                .orElseGet(() -> new BlobRequestConditions().setIfNoneMatch("*"));
    }

    /** A large copy goes on in the cloud after this has returned. */
    void copy(BlobClient source, String sourceEtag, String path, Optional<Blob> replaced, Map<String, String> metadata) {
        blob(path).beginCopy(new BlobBeginCopyOptions(source.getBlobUrl()).setMetadata(metadata)
                .setSourceRequestConditions(new BlobBeginCopySourceRequestConditions().setIfMatch(sourceEtag))
                .setDestinationRequestConditions(unchanged(replaced)));
    }

    /** Does nothing if the blob is gone. */
    void delete(String path, String etag) {
        blob(path).deleteIfExistsWithResponse(null, new BlobRequestConditions().setIfMatch(etag), null, Context.NONE);
    }

    /** Writes the empty blob that keeps an empty folder. */
    void mark(String folder) {
        try {
            blob(folder).getBlockBlobClient()
                    .uploadWithResponse(new BlockBlobSimpleUploadOptions(BinaryData.fromBytes(new byte[0]))
                    .setMetadata(Map.of(Blob.FOLDER, "true")).setRequestConditions(unchanged(Optional.empty())), null,
                    Context.NONE);
        } catch (BlobStorageException e) {
            if (find(folder).isEmpty()) {
                throw explained(e, folder);
            }
        }
    }

    static Refusal locked(String path) {
        return Refusal.of(423, "“" + BlobPaths.label(BlobPaths.nameOf(path)) + "” is locked, because somebody has opened it in "
                + "an office program or on a drive. Try again when it is closed there.");
    }

    /** A failure that the person can do something about becomes a sentence. */
    static RuntimeException explained(BlobStorageException failure, String path) {
        String name = "“" + BlobPaths.label(BlobPaths.nameOf(path)) + "”";
        return failure.getStatusCode() == 507 ? Refusal.conflict("The storage is full.")
                : switch (String.valueOf(failure.getErrorCode())) {
            case "LeaseIdMissing" -> locked(path);
            case "MoveSourceKept" -> Refusal.conflict(name + " was changed or locked meanwhile. It is now in both places.");
            case "UpgradeNotFinished" -> Refusal.conflict("Nothing can be moved until the upgrade of the cloud is finished.");
            case "ConditionNotMet", "SourceConditionNotMet", "TargetConditionNotMet", "BlobAlreadyExists", "InvalidBlockList",
                    "InvalidBlobOrBlock",
                    "PendingCopyOperation", "CannotVerifyCopySource" ->
                    Refusal.busy("Somebody else is changing " + name + " just now.");
            case "SnapshotsPresent", "BlobImmutableDueToPolicy", "BlobImmutableDueToLegalHold", "BlobArchived",
                    "InvalidBlobType" ->
                Refusal.conflict("The storage does not allow this for " + name + ": " + failure.getErrorCode() + ".");
            default -> failure;
        };
    }
}
