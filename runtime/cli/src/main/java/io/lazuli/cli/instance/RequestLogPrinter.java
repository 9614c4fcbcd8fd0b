package io.lazuli.cli.instance;

import io.lazuli.api.gateway.GatewayApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.Console;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/** Prints the requests that the gateways have logged for a deployment, each one once. */
final class RequestLogPrinter {

    private static final int MAX_PER_GATEWAY = 1_000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final AdminClient admin;
    private final Console console;
    private final String deployment;
    private final Optional<String> instance;
    private String marker = "";

    /** @param instance {@code role/index}; empty for all */
    RequestLogPrinter(AdminClient admin, Console console, String deployment, Optional<String> instance) {
        this.admin = admin;
        this.console = console;
        this.deployment = deployment;
        this.instance = instance;
    }

    /** The newest ones at the first call. */
    void printNew() {
        GatewayApi.Requests page =
                admin.call(GatewayApi.REQUESTS, new GatewayApi.ListRequests(deployment, MAX_PER_GATEWAY, marker));
        marker = page.nextMarker();
        for (GatewayApi.Request request : page.requests()) {
            String servedBy = request.instance();
            if (instance.orElse(servedBy).equals(servedBy)) {
                console.print(String.format(Locale.ROOT, "%s  %-6s %-24s %3d %9.1f ms  %-8s %s",
                        TIME.format(Instant.ofEpochMilli(request.atMillis())), request.method(),
                        request.path(), request.status(),
                        request.durationMicros() / 1_000.0, servedBy.isEmpty() ? "-" : servedBy,
                        request.requestId()));
            }
        }
        int silent = page.silentGateways();
        if (silent > 0) {
            console.note("lazuli: " + silent + " of the gateways did not answer; their requests are missing");
        }
    }
}
