package io.lazuli.storage.protocol.blob;

import io.lazuli.security.PercentCoding;
import io.lazuli.security.SignableRequest;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.MovePeer;
import io.lazuli.storage.partition.blob.Provenance;
import io.lazuli.storage.protocol.http.Access;
import io.lazuli.storage.protocol.http.BadRequests;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What one caller learns of the provenance of blobs. Authors are told only to a key or a token, and the other end of a move only
 * to whoever reaches that name.
 */
record ProvenanceView(Access access) {

    private static final String PARAMETER = "provenance";

    /** Empty unless the request asks for it. Until the cloud records provenance, its file ids would not last. */
    static Optional<ProvenanceView> askedBy(SignableRequest request, Access access, BlobService blobs) {
        String asked = request.query().first(PARAMETER);
        if (asked != null && !asked.equalsIgnoreCase("true") && !asked.equalsIgnoreCase("false")) {
            throw BadRequests.invalidParameter(PARAMETER, asked, "must be true or false");
        }
        return Optional.of(new ProvenanceView(access)).filter(view -> Boolean.parseBoolean(asked) && blobs.recordsProvenance());
    }

    Optional<String> visible(String author) {
        return Optional.of(author).filter(known -> !known.isEmpty() && access.isIdentified());
    }

    /** @param peer may be null */
    Optional<MovePeer> visible(MovePeer peer) {
        return Optional.ofNullable(peer).filter(other -> access.reachesBlob(other.name()));
    }

    /** The facts of a state by their names in a list. The values fit into XML and headers. */
    Map<String, String> facts(BlobState state) {
        Provenance provenance = Provenance.of(state);
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("FileId", id(provenance.fileId()));
        facts.put("CreatedAt", BlobTimes.name(provenance.fileId()));
        visible(provenance.author()).ifPresent(author -> facts.put("Author", encoded(author)));
        visible(provenance.moveSource()).ifPresent(source -> {
            facts.put("MoveSource", encoded(source.name()));
            facts.put("MoveSourceId", id(source.fileId()));
            facts.put("MoveSourceEtag", source.etag().replace("\"", ""));
        });
        if (provenance.deletion() instanceof Provenance.Deletion deletion) {
            facts.put("DeletedAt", Instant.ofEpochMilli(deletion.dateMillis()).toString());
            visible(deletion.author()).ifPresent(author -> facts.put("DeletedBy", encoded(author)));
            visible(deletion.moveTarget()).ifPresent(target -> {
                facts.put("MovedTo", encoded(target.name()));
                facts.put("MovedToId", id(target.fileId()));
            });
        }
        return facts;
    }

    private static String id(long fileId) {
        return Long.toHexString(fileId);
    }

    private static String encoded(String text) {
        return PercentCoding.encode(text).replace("%2F", "/");
    }
}
