package io.lazuli.sync.remote;

import io.lazuli.security.HttpDates;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.BlobChangeCalls;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.sync.Remote;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.RemoteException.Reason;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** The blobs of a place, by the blob protocol. */
public record HttpRemote(Connection cloud) implements Remote {

    /** With the most metadata they still fit into one answer. */
    private static final int PAGE_BLOBS = 2_000;

    @Override
    public String address() {
        return cloud.location().toString();
    }

    /**
     * Finds out whether the container can be synced at all. A refused credential is final here.
     *
     * @param create whether a container that is missing is created
     */
    public void check(boolean create) throws RemoteException {
        StorageAnswer answer = cloud.send(BlobChangeCalls.Query.now("", prefix()).request());
        if (create && answer.code().equals("ContainerNotFound")) {
            StorageAnswer created = cloud.send(BlobCalls.createContainer(""));
            if (created.isOk() || created.code().equals("ContainerAlreadyExists")) {
                return;
            }
            answer = created.status() == HttpURLConnection.HTTP_FORBIDDEN ? answer : created;
        }
        if (Refusals.isOfCredential(answer)) {
            throw new RemoteException(Reason.REFUSED, Refusals.of(answer, cloud.location()).getMessage());
        }
        if (answer.code().matches("(Invalid|Unsupported)QueryParameter.*")) {
            throw new RemoteException(Reason.REFUSED, "this cloud cannot tell what has changed in a container; upgrade it first");
        }
        cloud.require(answer);
    }

    @Override
    public String cursor() throws RemoteException {
        return changes("", Duration.ZERO).cursor();
    }

    @Override
    public Changes changes(String cursor, Duration wait) throws RemoteException {
        StorageRequest request = BlobChangeCalls.Query.after("", prefix(), cursor, wait).withProvenance().request();
        StorageAnswer answer = cloud.send(endpoint -> request, wait);
        BlobChangeCalls.Page page = cloud.read(answer, body -> (BlobChangeCalls.Page) BlobChangeCalls.outcome(answer));
        List<Item> items = new ArrayList<>();
        for (BlobChangeCalls.Change change : page.changes()) {
            Kind kind = switch (change.kind()) {
                case WRITTEN, PROPERTIES -> Head.kind(change.name(), change.lengthBytes(), Map.of(), "");
                case INCOMPLETE -> Kind.INCOMPLETE;
                case DELETED -> Kind.DELETED;
            };
            within(change.name()).ifPresent(name ->
                    items.add(new Item(name, kind, change.etag(), change.lengthBytes(), change.date(), source(name, change))));
        }
        return new Changes(items, page.cursor(), page.more());
    }

    private Optional<Source> source(String name, BlobChangeCalls.Change change) {
        return switch (change.kind()) {
            case WRITTEN -> change.copiedFrom()
                    .flatMap(peer -> within(peer.name()).map(from -> new Source(from, Optional.of(peer.etag()))));
            case PROPERTIES -> Optional.of(new Source(name, Optional.empty()));
            case INCOMPLETE, DELETED -> Optional.empty();
        };
    }

    @Override
    public Listing list(Optional<String> marker) throws RemoteException {
        List<Item> items = new ArrayList<>();
        Optional<String> next = page(cloud, "", "include=metadata,copy", marker, blob -> within(blob.text("Name")).ifPresent(
                name -> items.add(new Item(name, kind(blob), etag(blob), Long.parseLong(blob.text("Content-Length")),
                        time(blob, "Creation-Time"), Optional.empty()))));
        return new Listing(items, next);
    }

    /** One page of the blobs whose names below the prefix begin so. Returns the marker of the next. */
    static Optional<String> page(Connection cloud, String beginning, String query, Optional<String> marker,
            Consumer<XmlRecords.Entry> handler) throws RemoteException {
        StorageRequest list =
                BlobCalls.list("", cloud.location().prefix() + beginning, "", marker.orElse(""), OptionalInt.of(PAGE_BLOBS));
        String next = cloud.read(cloud.send(StorageRequest.of("GET", list.resource() + "&" + query)),
                body -> XmlRecords.read(body, "EnumerationResults", (part, blob) -> handler.accept(blob))).text("NextMarker");
        return Optional.of(next).filter(text -> !text.isEmpty());
    }

    static Kind kind(XmlRecords.Entry blob) {
        return Head.kind(
                blob.text("Name"), Long.parseLong(blob.text("Content-Length")), blob.metadata(), blob.text("CopyStatus"));
    }

    static Instant time(XmlRecords.Entry blob, String field) {
        return Instant.ofEpochMilli(HttpDates.parse(blob.text(field)).orElse(0));
    }

    /** As headers spell it. */
    static String etag(XmlRecords.Entry blob) {
        return '"' + blob.text("Etag") + '"';
    }

    /** The marker of the synced folder itself is nothing within it. */
    private Optional<String> within(String name) {
        return Optional.of(name).filter(full -> full.startsWith(prefix()) && !full.equals(prefix()))
                .map(full -> full.substring(prefix().length()));
    }

    @Override
    public Optional<Blob> stat(String name) throws RemoteException {
        return cloud.head(name).map(Head::blob);
    }

    @Override
    public Blob upload(String name, Optional<String> expected, Upload upload) throws RemoteException, IOException {
        Uploading uploading = new Uploading(cloud, name, expected, upload);
        if (upload.length() > Uploading.MAX_SMALL_BYTES) {
            return uploading.large();
        }
        TransferBudget budget = TransferBudget.take((int) upload.length());
        try {
            return uploading.small();
        } finally {
            budget.release();
        }
    }

    @Override
    public Blob download(String name, String etag, Optional<FileChannel> similar, FileChannel target, Progress progress)
            throws RemoteException, IOException {
        return new Downloading(cloud, name, etag, target, progress).run(similar);
    }

    @Override
    public Blob copy(String source, String sourceEtag, String name, Optional<String> expected, Attributes attributes)
            throws RemoteException {
        return new Copying(cloud, cloud.head(source, sourceEtag), "", name, expected).run(attributes);
    }

    @Override
    public Optional<Moved> move(String source, String sourceEtag, String name) throws RemoteException {
        Optional<Head> head = cloud.head(source).filter(found -> found.etag().equals(sourceEtag));
        if (head.isEmpty() && cloud.head(name).isPresent()) {
            // It may be the result of a try whose answer was lost, so nothing is uploaded.
            throw new RemoteException(Reason.CHANGED, "it has changed in the cloud meanwhile");
        }
        return head.isEmpty() ? Optional.empty() : new Copying(cloud, head.get(), "", name, Optional.empty()).move();
    }

    @Override
    public String setAttributes(String name, String etag, Attributes attributes) throws RemoteException {
        return setMetadata(cloud, cloud.head(name, etag), name, etag, attributes);
    }

    /** @param model a blob with the same bytes, whose metadata it gets */
    static String setMetadata(Connection cloud, Head model, String name, String etag, Attributes attributes)
            throws RemoteException {
        StorageRequest request = StorageRequest.of("PUT", cloud.path(name) + "?comp=metadata").with("If-Match", etag);
        return new Head(name, cloud.call(model.passOn(request, attributes, cloud.cloudTime()))).etag();
    }

    /** A marker that is there already may be from a try whose answer was lost, and is as good as a new one. */
    @Override
    public String makeFolder(String name) throws RemoteException {
        StorageRequest put = FileBlobs.withMetadata(BlobCalls.put(cloud.path(name), new byte[0], 0), FileBlobs.FOLDER_METADATA);
        StorageAnswer answer = cloud.send(Connection.conditional(put, Optional.empty()));
        Optional<Blob> present = answer.code().equals("BlobAlreadyExists") ? stat(name) : Optional.empty();
        return present.filter(blob -> blob.kind() == Kind.FOLDER).isPresent()
                ? present.get().etag() : new Head(name, cloud.require(answer)).etag();
    }

    /** Snapshots are somebody's work too, so a blob that has some is refused. */
    @Override
    public void delete(String name, String etag) throws RemoteException {
        cloud.call(StorageRequest.of("DELETE", cloud.path(name)).with("If-Match", etag));
    }

    @Override
    public void keepVersions() throws RemoteException {
        cloud.call(BlobChangeCalls.keepVersions("", prefix()));
    }

    private String prefix() {
        return cloud.location().prefix();
    }
}
