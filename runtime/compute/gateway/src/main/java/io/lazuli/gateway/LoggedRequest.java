package io.lazuli.gateway;

/**
 * One entry of the request log.
 *
 * @param atMillis when the request ended, epoch milliseconds
 * @param path without the query, in printable ASCII, shortened if it is long
 * @param status 499 if the client left before an answer; 502 or 504 also if the instance did not finish its answer
 * @param instance the last that the request was sent to, such as {@code web/3}; empty if there was none
 * @param staged whether the staged version served it
 * @param maintenance whether it was turned away for maintenance, which is no error
 */
public record LoggedRequest(
        long atMillis, String method, String path, int status, long durationMicros, String role, String instance,
        String requestId, boolean staged, boolean maintenance) {

    public LoggedRequest(long atMillis, String method, String path, int status, long durationMicros, String role,
            String instance, String requestId) {
        this(atMillis, method, path, status, durationMicros, role, instance, requestId, false, false);
    }
}
