package io.lazuli.storage.workflow;

import java.util.Optional;

/**
 * Names one delivery of an episode or an activity. It says all that any node needs in order to take the answer.
 *
 * @param hub the number of the hub's partition
 * @param delivery counts the deliveries of one epoch
 * @param taskId {@link #EPISODE} for an episode
 */
public record WorkToken(long hub, long epoch, long delivery, long execution, int taskId, String id) {

    public static final int EPISODE = -1;

    private static final int PARTS = 6;

    /** Empty if it is no token. */
    public static Optional<WorkToken> parse(String text) {
        String[] parts = text.split("\\.", PARTS);
        try {
            return parts.length < PARTS || parts[PARTS - 1].isEmpty() ? Optional.empty() : Optional.of(new WorkToken(
                    Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3]),
                    Integer.parseInt(parts[4]), parts[PARTS - 1]));
        } catch (NumberFormatException malformed) {
            return Optional.empty();
        }
    }

    public boolean isEpisode() {
        return taskId == EPISODE;
    }

    @Override
    public String toString() {
        return hub + "." + epoch + "." + delivery + "." + execution + "." + taskId + "." + id;
    }
}
