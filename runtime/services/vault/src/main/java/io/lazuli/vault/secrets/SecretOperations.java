package io.lazuli.vault.secrets;

import io.lazuli.api.secret.SecretApi;
import java.util.List;
import java.util.SortedMap;

/** What people do with the secrets of a project. All methods block, and refuse by an {@link io.lazuli.api.ApiException}. */
public interface SecretOperations {

    SecretApi.Secrets list(String project);

    /** Stores the value unless the newest version has it, and begins the updates that are due. */
    SecretApi.Stored set(String project, String name, String value);

    /** Stores in one commit the secrets that do not exist, and returns their names. One without a value exists. */
    List<String> create(String project, SortedMap<String, String> values);

    /** Refused while a deployment runs it, is being updated to it or has it staged. */
    void remove(String project, String name);

    /** @param version 0 for the newest */
    SecretApi.Revealed reveal(String project, String name, int version);
}
