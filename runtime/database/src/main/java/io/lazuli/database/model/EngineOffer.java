package io.lazuli.database.model;

import java.util.List;

/**
 * Which servers a storage node can run.
 *
 * @param majorVersions ascending; empty if it can run none
 * @param obstacle if it can run none: why, and what helps, such as the command that installs PostgreSQL
 */
public record EngineOffer(String node, List<Integer> majorVersions, String obstacle) {}
