package io.lazuli.api;

import java.util.List;

/** The parts of an HTTP request, unescaped and not checked. */
public interface RawRequest {

    /** Null if the endpoint's path has no such part. */
    String pathPart(String name);

    List<String> queryValues(String name);

    /** Empty if there is none. */
    byte[] body();
}
