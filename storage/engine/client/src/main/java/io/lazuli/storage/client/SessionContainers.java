package io.lazuli.storage.client;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Names the blob container that holds the servlet sessions of a deployment. */
public final class SessionContainers {

    private static final String PREFIX = "lazuli-sessions-";
    private static final int MAX_CHARS = 63;

    private SessionContainers() {}

    /** A name that is too long or has two hyphens in a row gets a digest, behind a prefix that no plain name can have. */
    public static String nameOf(String deployment) {
        String plain = PREFIX + deployment;
        return plain.length() <= MAX_CHARS && !plain.contains("--") ? plain : "lazuli-sessions0-"
                + HexFormat.of().formatHex(BlobCalls.md5().digest(deployment.getBytes(StandardCharsets.UTF_8)));
    }
}
