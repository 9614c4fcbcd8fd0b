package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.terminal.Console;
import java.util.List;

/** What commands say of roles that take the changes of blobs. Pure. */
public final class BlobsText {
    private BlobsText() {}

    /** A line for each such role. */
    public static List<String> of(Deployment deployment) {
        return deployment.roles().stream().filter(role -> role.blobs() != null && !deployment.removing())
                .map(role -> Console.plain(deployment.name() + "/" + role.name() + " takes the blobs of " + role.blobs().source()
                        + containers(role.blobs().containers()) + ". " + backlog(role.blobs()))).toList();
    }

    private static String containers(Integer count) {
        return count == null ? "" : count == 0 ? " (no container yet)" : count == 1 ? "" : " (" + count + " containers)";
    }

    private static String backlog(Deployment.Blobs blobs) {
        if (blobs.backlog() == null) {
            return "Its queue is " + blobs.queue() + ".";
        }
        return "Backlog: " + blobs.backlog() + " in the queue " + blobs.queue()
                + (Boolean.TRUE.equals(blobs.unread()) ? ", and what is not read yet." : ".");
    }
}
