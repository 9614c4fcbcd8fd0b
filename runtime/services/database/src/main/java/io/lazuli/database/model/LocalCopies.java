package io.lazuli.database.model;

import java.util.List;

/** The copies on this storage node, for metrics and meters. Any thread; it does not block. */
public interface LocalCopies {

    /** The copy's lag and vote are as its supervisor has told them last. */
    record LocalCopy(Definition definition, DatabaseStatus.Copy copy, DiskPressure room) {}

    List<LocalCopy> copies();
}
