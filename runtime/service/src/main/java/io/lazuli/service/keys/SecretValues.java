package io.lazuli.service.keys;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads the secrets of projects. Any thread. */
public interface SecretValues {

    /** The number of a secret's newest version, from 1. It is empty if the project has no such secret. */
    CompletionStage<Optional<Integer>> newest(String project, String name);

    /** It is empty if there is no such secret or version. */
    CompletionStage<Optional<String>> value(String project, String name, int version);
}
