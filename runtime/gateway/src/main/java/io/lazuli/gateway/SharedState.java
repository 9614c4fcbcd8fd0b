package io.lazuli.gateway;

import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.host.EntityShortcut;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.JvmFacts;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** What all event loops of a gateway have in common. Thread-safe. */
final class SharedState {

    final GatewaySettings settings;
    final Clock clock;
    final Pages pages;
    final RequestLog log;
    final Semaphore waitingRequests;
    final HoldRoom holdRoom;
    /** For connections that were held, found the port nearly full afterwards, and end with their answer. */
    final Semaphore extraConnections;
    final AtomicLong replayBytes = new AtomicLong();
    volatile RequestObserver observer = RequestObserver.NONE;
    volatile EntityShortcut entities = EntityShortcut.NONE;
    volatile RouteTable table;
    volatile boolean stopping;
    volatile boolean majority = true;
    volatile TrafficListener traffic = (deployment, requests, bytesIn, bytesOut) -> { };

    SharedState(GatewaySettings settings, GatewayPlace place, Clock clock, BooleanSupplier nodeReady) {
        this.settings = settings;
        this.clock = clock;
        pages = new Pages(place, settings.security(), () -> !stopping && nodeReady.getAsBoolean());
        log = new RequestLog(settings.limits().logEntriesPerDeployment(), settings.limits().logEntries());
        waitingRequests = new Semaphore(settings.limits().waitingRequests());
        GatewaySettings.Hold hold = settings.hold().within(JvmFacts.ofThisProcess().maxFiles());
        holdRoom = new HoldRoom(hold);
        extraConnections = new Semaphore(hold.requests());
        table = new RouteTable(
                place.cloudDomain(), Stream.concat(Stream.of(place.host()), settings.roleHost().stream()).toList());
    }
}
