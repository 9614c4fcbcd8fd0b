package io.lazuli.service.blobs;

import io.lazuli.api.ApiException;
import io.lazuli.api.Download;
import java.util.Optional;

/**
 * Writes files into the containers of users, on any node. The account's quota in bytes, its versioning and retention, and the
 * leases and holds of its blobs apply. The methods block, and refuse by an {@link ApiException}. They check no rights.
 */
public interface AccountBlobs {

    /** @param project an account that another project has by now is refused */
    record Container(String project, String account, String name) {}

    /** Makes a private container, unless there is one of that name. */
    void create(Container container);

    /** It is empty if there is no such blob. */
    Optional<String> etagOf(Container container, String blob);

    /**
     * The blob appears at once and whole.
     *
     * @param etag as {@link #etagOf} has told it. A blob that has changed since is not replaced
     */
    void put(Container container, String blob, Optional<String> etag, Download content);
}
