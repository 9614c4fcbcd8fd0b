package io.lazuli.service.documents;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Small named texts that the cloud keeps, such as prices and budgets. Linearizable. Any thread. */
public interface Documents {
    /** Of one document, in UTF-8. */
    int MAX_BYTES = 1 << 20;

    CompletionStage<Optional<String>> read(String name);

    /**
     * Changes a document atomically and returns its new text. Fails with what {@code change} throws, and with
     * {@link DocumentException}.
     *
     * @param change free of side effects, because it is called again after a conflict with another writer
     */
    CompletionStage<String> update(String name, Function<Optional<String>, String> change);
}
