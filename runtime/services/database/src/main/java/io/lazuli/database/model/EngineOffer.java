package io.lazuli.database.model;

import java.util.List;
import java.util.Map;

/**
 * Which servers a storage node can run.
 *
 * @param majorVersions ascending; empty if it can run none
 * @param obstacle if it can run none: why, and what helps, such as the command that installs PostgreSQL
 * @param extensions the names of those that are installed, by the major version
 */
public record EngineOffer(String node, List<Integer> majorVersions, String obstacle, Map<Integer, List<String>> extensions) {

    public EngineOffer(String node, List<Integer> majorVersions, String obstacle) {
        this(node, majorVersions, obstacle, Map.of());
    }
}
