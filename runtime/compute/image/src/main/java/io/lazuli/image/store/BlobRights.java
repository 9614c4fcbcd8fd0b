package io.lazuli.image.store;

import io.lazuli.api.Permission;
import io.lazuli.packing.image.Blob;
import java.util.Set;
import java.util.stream.Collectors;

/** Which blobs a sender may use, for one request. It never looks whether a blob is stored, so not even its speed tells that. */
final class BlobRights {

    private final ImageStore.Sender sender;
    private final UploadReceipts receipts;
    private final ImageReferences references;
    /** Each is null until it is needed. */
    private Set<String> sent;
    private Set<String> operated;

    BlobRights(ImageStore.Sender sender, UploadReceipts receipts, ImageReferences references) {
        this.sender = sender;
        this.receipts = receipts;
        this.references = references;
    }

    /** Blocks. */
    boolean include(String digest) {
        return sender.caller().mayInCloud(Permission.OPERATE) || sent().contains(digest) || operated().contains(digest);
    }

    private Set<String> sent() {
        if (sent == null) {
            sent = receipts.of(UploadReceipts.Holder.of(sender)).stream().map(receipt -> receipt.blob().digest())
                    .collect(Collectors.toSet());
        }
        return sent;
    }

    private Set<String> operated() {
        if (operated == null) {
            operated = references.ofDeployments((resource, project) -> sender.caller().may(Permission.OPERATE, resource, project))
                    .stream().flatMap(DeploymentImages::blobs).map(Blob::digest).collect(Collectors.toSet());
        }
        return operated;
    }
}
