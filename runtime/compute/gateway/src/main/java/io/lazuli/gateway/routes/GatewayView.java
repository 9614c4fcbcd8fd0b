package io.lazuli.gateway.routes;

import io.lazuli.gateway.feed.CloudRequestLog;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What the management API shows of the gateways. */
public interface GatewayView {

    /** Why this node should get no traffic, for people; empty if it should. */
    Optional<String> obstacle();

    /** Where clients reach the role, its default address first. */
    List<String> urls(WebRoleInfo role);

    /** @param afterSequences of the page before; empty for the newest requests */
    CompletionStage<CloudRequestLog.Page> requests(String deployment, Map<String, Long> afterSequences, int maxPerGateway);
}
