package io.lazuli.fabric.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.Parameters;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.host.packages.PackageLimits;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads from a query what an update shall change, and how. Wrong input is {@link AdminException} 400. */
final class ChangeParameters {

    private static final Pattern REQUEST_ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");
    /** As in {@code service.conf}: M and MiB count in 1,024, MB in 1,000. */
    private static final Pattern MEMORY = Pattern.compile("([^=]+)= *(\\d{1,6}(?:\\.\\d{1,3})?) *(?i:([mg])(i?b?)) *");
    private static final long MIB = 1 << 20;

    private ChangeParameters() {}

    static UpdateService.Change read(RoutingContext request) {
        String requestId = Parameters.text(request, "requestId", UUID.randomUUID().toString());
        if (!REQUEST_ID.matcher(requestId).matches()) {
            throw AdminErrors.invalid("'requestId' must have 1 to 64 characters: A-Z, a-z, 0-9, '_' and '-'");
        }
        Overrides overrides = Overrides.of(
                Parameters.counts(request), Parameters.settings(request), Parameters.routes(request),
                memoryMib(Parameters.bounded(request.queryParam("memory"))));
        UpdatePolicy policy = new UpdatePolicy(
                (int) Parameters.number(request, "pauseAfter", 0, 0, UpdatePolicy.UPDATE_DOMAINS),
                millis(request, "minReadySeconds", UpdatePolicy.DEFAULT.minReadyMillis()),
                millis(request, "healthTimeoutSeconds", UpdatePolicy.DEFAULT.healthTimeoutMillis()));
        return new UpdateService.Change(requestId, overrides, Set.copyOf(Parameters.bounded(request.queryParam("unset"))),
                Parameters.bool(request, "reset", false), policy);
    }

    private static long millis(RoutingContext request, String name, long fallbackMillis) {
        return 1_000 * Parameters.number(request, name, fallbackMillis / 1_000, 0, UpdatePolicy.MAX_MILLIS / 1_000);
    }

    /** @param texts {@code role=size} */
    static Map<String, Integer> memoryMib(List<String> texts) {
        Map<String, Integer> byRole = new HashMap<>();
        for (String text : texts) {
            Matcher size = MEMORY.matcher(text);
            long mib = size.matches() ? bytes(size) / MIB : 0;
            if (mib < PackageLimits.MIN_MEMORY_MIB || mib > PackageLimits.MAX_MEMORY_MIB) {
                throw AdminErrors.invalid("the memory of a role is a size from " + PackageLimits.MIN_MEMORY_MIB + "M to "
                        + PackageLimits.MAX_MEMORY_MIB / 1_024 + "G, such as web=512M, not '" + text + "'");
            }
            byRole.put(Parameters.role(size.group(1)), (int) mib);
        }
        return byRole;
    }

    private static long bytes(Matcher size) {
        int base = size.group(4).equalsIgnoreCase("b") ? 1_000 : 1_024;
        return Math.round(Double.parseDouble(size.group(2)) * Math.pow(base, size.group(3).equalsIgnoreCase("m") ? 2 : 3));
    }
}
