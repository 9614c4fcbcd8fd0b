package io.lazuli.systemtest.api;

import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.project.NetworkService;
import io.lazuli.fabric.routes.NetworkRoutes;
import java.util.List;
import java.util.Map;

/** A project with its own network, whose rules can all be changed. */
final class ScriptedNetworks {

    private static final NetworkApi.Listener GIT = new NetworkApi.Listener("shop", "git", "git.shop.internal", "private",
            List.of(), Map.of("ssh", 22), List.of(new NetworkApi.Published("ssh", 2222, 2, "", List.of("10.0.0.0/8"))),
            true, List.of("git_server"));
    private static final NetworkApi.Networks NETWORKS = new NetworkApi.Networks(List.of("2200-2299"), List.of("192.0.2.0/24"),
            List.of("198.51.100.254"), List.of(new NetworkApi.OfProject("blue", true, List.of("all"), List.of("192.0.2.7:25"),
                    List.of(GIT), List.of(new NetworkApi.Shared(GIT.host(), 22, "green")), List.of(), null)));
    private static final NetworkApi.Changed CHANGED = new NetworkApi.Changed(List.of("entry"), List.of("mind this"));

    private ScriptedNetworks() {}

    static NetworkRoutes routes(Script script) {
        return new NetworkRoutes(script.fake(NetworkService.class, Map.of("show", NETWORKS, "setEgress", CHANGED,
                "open", CHANGED, "close", CHANGED, "setPublicPorts", CHANGED, "grantPublicPorts", CHANGED, "share", CHANGED)));
    }
}
