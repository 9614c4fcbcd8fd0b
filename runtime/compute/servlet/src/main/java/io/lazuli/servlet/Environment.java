package io.lazuli.servlet;

import java.io.IOException;
import org.eclipse.jetty.server.Handler;

/** Jetty's classes for one of the two servlet APIs. They have the same methods, but no common type. */
public interface Environment {

    /** Jetty's name for it, which is part of the names of its packages, such as {@code ee8}. */
    String name();

    /** A class of the jar that implements JSTL. */
    Class<?> jstl();

    /** The context that runs the WAR. It is not started. */
    Handler context(ContextSettings settings) throws IOException;

    /** Is called when the context has started, before its first request. */
    void started();
}
