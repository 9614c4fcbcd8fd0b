package io.lazuli.fleet.upgrade;

import java.util.List;

/** What a rollout needs to know of the cloud, as this node sees it. The methods block. */
interface CloudHealth {

    int formatLevel();

    /** The members, sorted by name. */
    List<String> nodes();

    List<String> nodesOfRoot();

    /** Whether this node serves, and its replicas answer their leaders. */
    boolean serves();

    /** Tells load balancers that this node is not ready, and gives them time to notice. */
    void withdraw();

    /**
     * Why the cloud is not whole, in a sentence each.
     *
     * @param expected nodes that must be up, although they may hold no data
     * @param except a node whose own faults do not count, because its restart may mend them; or empty
     */
    List<String> obstacles(List<String> expected, String except);
}
