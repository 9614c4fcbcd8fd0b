package io.lazuli.storage.service.loss;

import io.lazuli.kernel.Blocking;
import io.lazuli.service.documents.Documents;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Lets any node ask the leader for a search, by changing a document. A node without symptoms reads and writes nothing. */
final class LossSearchRequests {

    static final String DOCUMENT = "lost-blobs-request";

    private final Documents documents;
    private final LongSupplier symptoms;
    private long reportedSymptoms;

    /** @param symptoms counts this node's signs of lost bytes since its start */
    LossSearchRequests(Documents documents, LongSupplier symptoms) {
        this.documents = documents;
        this.symptoms = symptoms;
    }

    /** Blocks. After a failure the next call tries again. */
    void reportNewSymptoms() {
        long count = symptoms.getAsLong();
        if (count != reportedSymptoms) {
            String request = UUID.randomUUID().toString();
            Blocking.await(documents.update(DOCUMENT, former -> request));
            reportedSymptoms = count;
        }
    }

    /** Returns a text that changes with each request of any node. Blocks. */
    String newest() {
        return Blocking.await(documents.read(DOCUMENT)).orElse("");
    }
}
