package io.lazuli.api;

/**
 * A reply or a live event that can show the things of several projects. The {@link RouteTable} cuts it down to the caller's
 * view before it is sent. A handler that pages must also filter by {@link Routes#view} before it cuts the page, or the marker
 * tells a name. An endpoint that needs no token has no caller, and its reply is sent whole.
 *
 * @param <R> the record itself
 */
public interface Filtered<R> {

    /** Pure. */
    R visibleIn(View view);

    /** Whether the filter asks for the projects of deployments or accounts. If not, the reply never waits for the store. */
    default boolean needsOwners() {
        return true;
    }

    /** A filter that never asks for those projects. */
    interface WithoutOwners<R> extends Filtered<R> {
        @Override
        default boolean needsOwners() {
            return false;
        }
    }
}
