package io.lazuli.api.storage;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InQuery;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Reveals;
import java.util.List;

/** Blobs with bytes of which no copy can be found. */
public final class LostBlobApi {

    public static final Endpoint<SearchLostBlobs, LostBlobs> SEARCH = Endpoint.get(
            "/lost-blobs", Permission.OPERATE, SearchLostBlobs.class, LostBlobs.class,
            "Searches all accounts for blobs whose bytes are gone or unreachable").revealing(Reveals.DATA);

    /** All nodes and disks have answered, and none has the bytes. */
    public static final String GONE = "gone";
    /** A node or disk that is away may have the bytes. */
    public static final String UNREACHABLE = "unreachable";
    /** A node's warning begins so if blobs are gone or unreachable. */
    public static final String WARNING_PREFIX = "all copies of some bytes are ";

    private LostBlobApi() {}

    public record SearchLostBlobs(@InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    /**
     * What a few seconds of searching have found. A page without blobs may have a next one.
     *
     * @param unread containers of which some rows could not be read, as {@code account/container}
     * @param away the nodes and disks that could not be asked for missing bytes
     */
    public record LostBlobs(
            List<AffectedBlob> blobs, List<String> unread, List<String> away, long checkedBlobs, @Omittable String nextMarker) {}

    /**
     * @param state {@link #GONE} or {@link #UNREACHABLE}
     * @param parts what lacks bytes: {@code current}, {@code snapshot}, {@code version}, {@code deleted} or {@code uncommitted}
     */
    public record AffectedBlob(String account, String container, String name, String state, List<String> parts) {}
}
