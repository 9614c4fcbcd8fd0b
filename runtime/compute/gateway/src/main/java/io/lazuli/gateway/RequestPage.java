package io.lazuli.gateway;

import java.util.List;

/**
 * A part of one gateway's request log, oldest first.
 *
 * @param lastSequence the cursor for the next page
 */
public record RequestPage(List<LoggedRequest> requests, long lastSequence) {

    public RequestPage {
        requests = List.copyOf(requests);
    }
}
