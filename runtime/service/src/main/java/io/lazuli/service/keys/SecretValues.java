package io.lazuli.service.keys;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads the secrets of projects. Any thread. */
public interface SecretValues {

    /** Of a cloud without secrets. */
    SecretValues NONE = new SecretValues() {
        @Override
        public CompletionStage<Optional<Integer>> newest(String project, String name) {
            return CompletableFuture.completedStage(Optional.empty());
        }

        @Override
        public CompletionStage<Optional<String>> value(String project, String name, int version) {
            return CompletableFuture.completedStage(Optional.empty());
        }
    };

    /** The number of a secret's newest version, from 1. It is empty if the project has no such secret. */
    CompletionStage<Optional<Integer>> newest(String project, String name);

    /** It is empty if there is no such secret or version. */
    CompletionStage<Optional<String>> value(String project, String name, int version);
}
