package io.lazuli.spec.web;

/**
 * Where a person has directed the visitors of a deployment. Only live roles have it.
 *
 * @param stagedPercent of the browsers that get the staged version, from 0 to 100
 */
public record TrafficState(boolean maintenance, int stagedPercent) {

    public static final TrafficState LIVE = new TrafficState(false, 0);

    /** Older nodes send none. */
    public static TrafficState orLive(TrafficState sent) {
        return sent == null ? LIVE : sent;
    }

    public TrafficState withMaintenance(boolean on) {
        return new TrafficState(on, stagedPercent);
    }

    public TrafficState withStagedPercent(int percent) {
        return new TrafficState(maintenance, percent);
    }
}
