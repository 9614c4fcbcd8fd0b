package io.lazuli.role;

import com.sun.net.httpserver.HttpHandler;

/**
 * A role that answers HTTP requests behind the cloud's gateway. Each instance is one object of the class.
 * {@link HttpHandler#handle} is called for every path, on a virtual thread per request, many at a time. Bodies stream both
 * ways. The exchange is closed when the method returns. An exception from it is logged and fails that request only.
 *
 * <p>The client gets status 500 for an exception before the answer's head, and a cut connection for one within the body.
 * An answer of unknown length is therefore complete only when the method returns.
 *
 * <p>A class that needs no context may implement {@link HttpHandler} alone.
 */
public non-sealed interface WebRole extends Role, HttpHandler {

    /** Prepares, within the role's start timeout; no request arrives before it returns. An exception recycles the instance. */
    default void onStart(RoleContext context) throws Exception {}

    /** Cleans up after the last request; bounded by the role's stop timeout (default 30 s). */
    default void onStop(RoleContext context) throws Exception {}
}
