package io.lazuli.admin.access;

import io.lazuli.api.ApiException;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Limits concurrent requests. One tenant gets at most half of the permits, and an eighth is reserved for the owners of the
 * cloud. It is confined to one event loop.
 */
public final class TenantLimiter {

    private static final int RESERVED_PART = 8;

    private final int max;
    private final IntFunction<String> full;
    private final Map<String, Integer> ofTenants = new HashMap<>();
    private int taken;
    private int takenByTenants;

    /** @param full makes the refusal's message from the number of permits in use */
    public TenantLimiter(int max, IntFunction<String> full) {
        this.max = max;
        this.full = full;
    }

    /**
     * Acquires a permit, and returns the action that releases it. That action must run once.
     *
     * @param tenant empty for an owner of the cloud
     * @throws ApiException 503 if no permit is free
     */
    public Runnable take(Optional<String> tenant) {
        if (taken >= max) {
            throw ApiException.busy(full.apply(taken));
        }
        if (tenant.isPresent()) {
            int own = ofTenants.getOrDefault(tenant.get(), 0);
            if (own >= Math.max(1, max / 2)) {
                throw ApiException.busy(full.apply(own) + ", which is the share of " + tenant.get());
            }
            if (takenByTenants >= Math.max(1, max - Math.ceilDiv(max, RESERVED_PART))) {
                throw ApiException.busy(full.apply(taken));
            }
        }
        count(tenant, 1);
        return () -> count(tenant, -1);
    }

    /** Holds a permit until both the answer and the {@link AdminRequestContext#work} have ended. */
    public void hold(RoutingContext context) {
        AdminRequestContext requestContext = AdminRequestContext.of(context);
        Runnable release = take(requestContext.tenant());
        context.addEndHandler(end -> requestContext.work().onComplete(done -> release.run()));
    }

    private void count(Optional<String> tenant, int change) {
        taken += change;
        tenant.ifPresent(name -> {
            takenByTenants += change;
            ofTenants.merge(name, change, (before, more) -> before + more == 0 ? null : before + more);
        });
    }
}
