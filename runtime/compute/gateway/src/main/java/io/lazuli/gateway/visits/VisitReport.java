package io.lazuli.gateway.visits;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.web.TrafficState;
import java.util.Optional;

/**
 * What one gateway knows of the visitors of a deployment.
 *
 * @param followed empty if it knows no live role
 * @param underWay requests at the live addresses
 */
public record VisitReport(Optional<TrafficState> followed, long underWay, VisitTally live, VisitTally staged)
        implements WireMessage {}
