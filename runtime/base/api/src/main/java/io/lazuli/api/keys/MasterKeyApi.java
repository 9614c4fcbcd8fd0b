package io.lazuli.api.keys;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InQuery;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import java.util.List;

/** The master key. Nodes read it from their files, so only its id is in requests and replies. */
public final class MasterKeyApi {

    public static final Endpoint<Empty, MasterKeyState> STATE = Endpoint.get(
            "/master-key", Permission.READ, Empty.class, MasterKeyState.class, "Tells the master key's id, and who has the key");
    public static final Endpoint<ChangeMasterKey, MasterKeyState> CHANGE = Endpoint.post(
            "/master-key/change", Permission.OWN, ChangeMasterKey.class, MasterKeyState.class,
            "Changes to the newest master key of the nodes' files");

    /** The code of a refused change while a node has not read the new key. */
    public static final String NOT_ON_ALL_NODES = "MasterKeyNotOnAllNodes";

    private MasterKeyApi() {}

    /**
     * @param id of the key in use; absent while values are stored in clear
     * @param sinceMillis from when it is in use; 0 if none is
     * @param lostIds former keys that were given up. What was encrypted under them cannot be read
     * @param nodes the present members of the cloud
     */
    public record MasterKeyState(@Omittable String id, long sinceMillis, List<String> lostIds, List<KeyHolder> nodes) {}

    /**
     * @param hasKeyInUse whether its file has the key in use
     * @param newestId of the last key in its file; absent if it has told of none
     */
    public record KeyHolder(String node, boolean hasKeyInUse, @Omittable String newestId) {}

    public record ChangeMasterKey(
            @InQuery(value = "The id of the new key; without it, that of the answering node's newest", fallback = "") String to,
            @InQuery(value = "Whether the key in use is lost, and all that it encrypts is given up", fallback = "false")
            Boolean lost) {}
}
