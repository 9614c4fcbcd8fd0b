package io.lazuli.cli.blob;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.BlobPaths;

/** {@code CONTAINER/NAME} as people write it. @param name empty for the container, or the beginning of names if it ends with a slash */
record BlobAddress(String container, String name) {

    /** @throws CliException if there is no container */
    static BlobAddress parse(String text) {
        int slash = text.indexOf('/');
        String container = slash < 0 ? text : text.substring(0, slash);
        if (container.isEmpty()) {
            throw new CliException("'" + text + "' names no container: write CONTAINER/NAME");
        }
        return new BlobAddress(container, slash < 0 ? "" : text.substring(slash + 1));
    }

    /** Whether it stands for all blobs whose names begin so. */
    boolean isPrefix() {
        return name.isEmpty() || name.endsWith("/");
    }

    BlobAddress child(String more) {
        return new BlobAddress(container, name + more);
    }

    /** Behind the account in a URL. */
    String path() {
        return BlobCalls.path(container) + (name.isEmpty() ? "" : "/" + BlobPaths.encode(name));
    }

    @Override
    public String toString() {
        return container + "/" + name;
    }
}
