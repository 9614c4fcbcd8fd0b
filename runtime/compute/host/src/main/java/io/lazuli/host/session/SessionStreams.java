package io.lazuli.host.session;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The caller's ends of a command's pipes or terminal. Each stream blocks, and is for a platform thread of its own. */
public interface SessionStreams {

    /** It needs {@code flush}. Closing it ends the input; a terminal gets Ctrl-D. Writes fail when nobody reads any more. */
    OutputStream input();

    InputStream output();

    /** It is empty with a terminal. */
    InputStream errors();

    /** It does nothing without a terminal, and does not block. */
    void resize(int columns, int rows) throws IOException;
}
