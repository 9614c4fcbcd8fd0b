package io.lazuli.service.keys;

import io.lazuli.kernel.Failures;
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

    /** The number of a secret's newest version, from 1. It is empty if there is no such secret, or no value of that version. */
    CompletionStage<Optional<Integer>> newest(String project, String name);

    /** It is empty if there is no such secret or version. */
    CompletionStage<Optional<String>> value(String project, String name, int version);

    /** Whether the version is stored, and was not lost with a master key. Also a node that lacks the key can tell. */
    default CompletionStage<Boolean> has(String project, String name, int version) {
        return value(project, name, version).thenApply(Optional::isPresent).exceptionallyCompose(failure ->
                Failures.cause(failure) instanceof KeyringException refused
                        ? CompletableFuture.completedStage(refused.reason() != KeyringException.Reason.LOST)
                        : CompletableFuture.failedStage(failure));
    }
}
