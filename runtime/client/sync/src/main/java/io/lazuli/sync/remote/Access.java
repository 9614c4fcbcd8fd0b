package io.lazuli.sync.remote;

import io.lazuli.net.client.Trust;
import io.lazuli.storage.client.Credential;
import java.util.List;

/**
 * How a container is reached.
 *
 * @param containerUrls one for each node
 * @param sourceQuery the signature for the source of a copy; empty if the credential of the request counts for that too
 */
public record Access(List<String> containerUrls, Credential credential, Trust trust, String sourceQuery) {

    @Override
    public String toString() {
        return "Access" + containerUrls;
    }
}
