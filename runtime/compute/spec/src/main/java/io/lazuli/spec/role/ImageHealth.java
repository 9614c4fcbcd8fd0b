package io.lazuli.spec.role;

import java.util.List;

/**
 * How a role's health check differs from that of its image. An empty command or a 0 leaves the image's value.
 *
 * @param command runs beside the program, without a shell, and passes with exit code 0
 * @param retries so many failures in a row make the instance Unhealthy
 */
public record ImageHealth(
        boolean disabled, List<String> command, long intervalMillis, long timeoutMillis, long startPeriodMillis, int retries) {

    public static final ImageHealth OF_IMAGE = new ImageHealth(false, List.of(), 0, 0, 0, 0);

    public ImageHealth {
        command = List.copyOf(command);
    }
}
