package io.lazuli.service.usage;

import java.util.List;

/**
 * What a service stores for accounts, for {@link Meter#STORAGE}. A service provides it before the meter starts. The methods
 * block, and throw a {@link java.util.concurrent.CompletionException} if something cannot be read now.
 */
public interface StoredSizes {

    /** The word in bills. */
    String resource();

    /** Those for which the service may store something. */
    List<String> accounts();

    /** @param pause runs after each read. It may wait, or throw to end the measurement */
    long bytesOf(String account, Runnable pause);
}
