package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestLogTest {

    private final RequestLog log = new RequestLog(4, 6);

    @BeforeEach
    void logSixRequests() {
        log.keepOnly(Set.of("shop"));
        for (int i = 1; i <= 6; i++) {
            log.add("shop", new LoggedRequest(i, "GET", "/", 200, 0, "web", "", "id"));
        }
    }

    private String page(long afterSequence, int maxEntries) {
        RequestPage page = log.page("shop", afterSequence, maxEntries);
        return page.requests().stream().map(LoggedRequest::atMillis).toList() + " " + page.lastSequence();
    }

    @Test
    void pagesFollowTheCursor() {
        assertEquals("[5, 6] 6", page(-1, 2));
        assertEquals("[] 6", page(-1, 0));
        assertEquals("[3, 4] 4", page(0, 2));
        assertEquals("[5, 6] 6", page(4, 9));
        assertEquals("[] 6", page(6, 9));
        assertEquals("[3] 3", page(99, 1));
    }

    @Test
    void deploymentsShareTheTotalAndRemovedOnesAreForgotten() {
        log.keepOnly(Set.of("shop", "a", "b"));
        assertEquals("[5, 6] 6", page(-1, 9));
        log.keepOnly(Set.of());
        assertEquals("[] 0", page(6, 9));
    }

    @Test
    void pathsArePrintableAndShort() {
        assertEquals("/%1B%9B", RequestLog.printable("/\u001b\u009b"));
        assertEquals(RequestLog.MAX_PATH_CHARS, RequestLog.printable("\u00ff".repeat(9999)).length());
    }
}
