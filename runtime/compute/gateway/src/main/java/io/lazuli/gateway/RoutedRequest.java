package io.lazuli.gateway;

import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.Access;
import io.lazuli.gateway.routing.RouteTable;

/**
 * A request with its role and its sender.
 *
 * @param https whether the browser speaks it, perhaps to a proxy
 * @param local whether the client runs on this machine, and is no proxy
 * @param internal whether it is a call between roles or comes through a tunnel. Any other comes from a visitor
 */
record RoutedRequest(
        RequestHead head, String id, RouteTable.Match match, Access access, boolean https, boolean local, boolean internal) {}
