package io.lazuli.shell.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.RawRequest;
import io.lazuli.api.RouteTable;
import io.lazuli.kernel.FormatLevel;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShellRoutesTest {

    @Test
    void anUnfinishedUpgradeRefusesBeforeAnyOtherNodeIsAsked() {
        RouteTable routes = new RouteTable();
        new ShellRoutes(null, FormatLevel.at(FormatLevel.BUILDS - 1), null).addTo(routes);
        List<Object> notes = new ArrayList<>();
        Object request = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RawRequest.class, Call.class},
                (proxy, method, given) -> switch (method.getName()) {
                    case "pathPart" -> "1";
                    case "queryValues" -> given[0].equals("command") ? List.of("echo", "it's", "") : List.of();
                    case "note" -> notes.add(given[0]);
                    default -> throw new AssertionError(method);
                });
        routes.webSockets().forEach(route -> assertEquals("NodesTooOld",
                assertThrows(ApiException.class, () -> route.open((RawRequest) request, (Call) request)).code()));
        assertEquals(Collections.nCopies(2, "echo 'it'\\''s' ''"), notes);
    }
}
