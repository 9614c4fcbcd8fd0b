package io.lazuli.database.plan;

/**
 * One epoch. It has at most one primary, which is promoted at most once.
 *
 * @param primary its token. While the copies are fenced it is that of the epoch before, and empty before the first
 * @param timeline the last that was handed out; 0 before the first promotion
 * @param successor the token that a switchover prefers; empty in an epoch that no switchover begins or ends
 * @param acceptsLoss whether a person has allowed an election without a quorum
 */
public record Term(long epoch, Phase phase, String primary, int timeline, String successor, boolean acceptsLoss) {

    public enum Phase { FENCING, LEADING, HANDING_OVER }

    static final Term FIRST = new Term(1, Phase.FENCING, "", 0, "", false);
}
