package io.lazuli.database.query;

import java.io.IOException;
import java.util.List;

/** Writes one result in the format of a file. It holds only a few rows in memory. */
interface Sheet {

    void add(List<String> row) throws IOException;

    /**
     * Writes the rest, and leaves the stream open.
     *
     * @param cutOff why the result was cut off; empty if it was not
     * @return the same, with what the format itself has cut off. The last row of the file says that too
     */
    String finish(String cutOff) throws IOException;
}
