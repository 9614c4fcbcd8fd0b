package io.lazuli.meter.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.meter.MeterException;

/** The errors of the management API that stand for the meter's refusals. */
final class MeterErrors {

    private MeterErrors() {}

    static void addTo(Routes routes) {
        routes.explain(MeterException.class, refused -> switch (refused.reason()) {
            case INVALID -> ApiException.invalid(refused.getMessage());
            case NOT_FOUND -> new ApiException(404, "NotFound", refused.getMessage());
            case CONFLICT -> new ApiException(409, "Conflict", refused.getMessage());
            case UNAVAILABLE -> new ApiException(503, "Unavailable", refused.getMessage());
        });
    }
}
