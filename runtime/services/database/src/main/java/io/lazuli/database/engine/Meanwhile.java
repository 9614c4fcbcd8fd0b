package io.lazuli.database.engine;

import java.io.IOException;

/** What the calling thread does while a program runs. If it fails, the program is killed. */
public interface Meanwhile {

    Meanwhile NOTHING = () -> {};

    void run() throws IOException;
}
