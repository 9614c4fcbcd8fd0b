package io.lazuli.storage.webdav;

import io.lazuli.security.identity.DataAction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods that are served. */
enum DavMethod {
    OPTIONS, GET, HEAD, PROPFIND, PUT, MKCOL, DELETE, COPY, MOVE, PROPPATCH, LOCK, UNLOCK;

    static final String ALL = Stream.of(values()).map(DavMethod::name).collect(Collectors.joining(", "));

    /** @throws DavException 405 */
    static DavMethod of(String name) {
        return Stream.of(values()).filter(method -> method.name().equals(name)).findFirst()
                .orElseThrow(() -> new DavException(405, "WebDAV has no such method."));
    }

    /** What it needs at the address of the request. */
    DataAction action() {
        return switch (this) {
            case OPTIONS, GET, HEAD, PROPFIND, COPY -> DataAction.READ_BLOBS;
            case PUT, MKCOL, DELETE, MOVE, PROPPATCH, LOCK, UNLOCK -> DataAction.WRITE_BLOBS;
        };
    }

    /** Whether the partitions meter it, once for each blob that it changes. */
    boolean changesBlobs() {
        return switch (this) {
            case OPTIONS, GET, HEAD, PROPFIND, LOCK, UNLOCK -> false;
            case PUT, MKCOL, DELETE, COPY, MOVE, PROPPATCH -> true;
        };
    }
}
