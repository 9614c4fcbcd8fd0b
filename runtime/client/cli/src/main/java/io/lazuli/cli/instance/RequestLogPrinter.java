package io.lazuli.cli.instance;

import io.lazuli.api.gateway.GatewayApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.Console;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Prints the requests that the gateways have logged for a deployment, each one once. */
final class RequestLogPrinter {

    private static final int MAX_PER_GATEWAY = 1_000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final AdminClient admin;
    private final Console console;
    private final InstanceAddress address;
    private final LogWindow window;
    private boolean first = true;
    private String marker = "";

    RequestLogPrinter(AdminClient admin, Console console, InstanceAddress address, LogWindow window) {
        this.admin = admin;
        this.console = console;
        this.address = address;
        this.window = window;
    }

    /** The newest ones at the first call. */
    void printNew() {
        GatewayApi.Requests page =
                admin.call(GatewayApi.REQUESTS, new GatewayApi.ListRequests(address.deployment(), MAX_PER_GATEWAY, marker));
        marker = page.nextMarker();
        List<GatewayApi.Request> wanted = page.requests().stream()
                .filter(request -> address.covers(request.instance().isEmpty() ? request.role() + "/" : request.instance()))
                .filter(request -> !Instant.ofEpochMilli(request.atMillis()).isBefore(window.since())).toList();
        int skipped = first && window.lastLines() != null ? Math.max(0, wanted.size() - window.lastLines()) : 0;
        first = false;
        for (GatewayApi.Request request : wanted.subList(skipped, wanted.size())) {
            console.print(String.format(Locale.ROOT, "%s  %-6s %-24s %3d %9.1f ms  %-8s %s",
                    TIME.format(Instant.ofEpochMilli(request.atMillis())), request.method(), request.path(), request.status(),
                    request.durationMicros() / 1_000.0, request.instance().isEmpty() ? "-" : request.instance(),
                    request.requestId()));
        }
        int silent = page.silentGateways();
        if (silent > 0) {
            console.note("lazuli: " + silent + " of the gateways did not answer; their requests are missing");
        }
    }
}
