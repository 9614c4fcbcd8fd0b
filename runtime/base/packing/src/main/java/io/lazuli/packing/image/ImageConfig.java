package io.lazuli.packing.image;

import java.util.List;
import java.util.Map;

/**
 * What an image says of its process. What it does not say is empty.
 *
 * @param exposedPorts only those of TCP, in ascending order
 * @param volumes absolute paths, sorted
 */
public record ImageConfig(
        List<String> entrypoint, List<String> command, Map<String, String> environment, String workingDirectory, String user,
        String stopSignal, List<Integer> exposedPorts, List<String> volumes, HealthCheck healthCheck) {

    /**
     * A number is 0 if the image does not give it.
     *
     * @param command with the shell in front if it was written for one; empty if there is no check
     */
    public record HealthCheck(
            List<String> command, long intervalMillis, long timeoutMillis, long startPeriodMillis, int retries) {

        public static final HealthCheck NONE = new HealthCheck(List.of(), 0, 0, 0, 0);
    }
}
