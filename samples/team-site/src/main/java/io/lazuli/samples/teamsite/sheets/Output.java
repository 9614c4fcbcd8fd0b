package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.lists.TeamList;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Writes the rows of an export. */
interface Output {
    /** @param rows the text of each cell by its column's id; numbers and dates are in their stored form */
    void write(TeamList list, List<Map<Long, String>> rows) throws IOException;

    /** Writes what is left. The stream stays open. */
    default void finish() throws IOException {}
}
