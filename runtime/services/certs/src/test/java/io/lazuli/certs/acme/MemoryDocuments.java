package io.lazuli.certs.acme;

import io.lazuli.service.documents.Documents;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

record MemoryDocuments(Map<String, String> texts) implements Documents {

    @Override
    public CompletionStage<Optional<String>> read(String name) {
        return CompletableFuture.completedStage(Optional.ofNullable(texts.get(name)));
    }

    @Override
    public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        return CompletableFuture.completedStage(texts.compute(name, (same, text) -> change.apply(Optional.ofNullable(text))));
    }
}
