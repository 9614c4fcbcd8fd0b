package io.lazuli.database.plan;

/**
 * A copy that the supervisor knows. A node has several for a moment if its copy has taken a new token.
 *
 * @param mark of the copy's last start
 */
public record Member(String token, String node, String mark, VotingState standing) {

    /** Each acknowledged commit is on two members that vote, or on the only one. Every transition preserves that. */
    public enum VotingState {
        /** It acknowledges nothing, and has no vote. */
        LEARNER,
        /** It acknowledges for a primary that was alone. It votes once a standby has the commits of that time. */
        JOINING,
        VOTER,
        /** It acknowledges no more. It votes until another standby has all that it has acknowledged. */
        LEAVING
    }

    public boolean votes() {
        return standing == VotingState.VOTER || standing == VotingState.LEAVING;
    }

    public boolean acknowledges() {
        return standing == VotingState.VOTER || standing == VotingState.JOINING;
    }

    public String slot() {
        return "copy_" + token;
    }

    /** With the epoch in it, a connection that is left from another epoch acknowledges nothing. */
    public String applicationName(long epoch) {
        return slot() + "_" + epoch;
    }

    Member as(VotingState other) {
        return new Member(token, node, mark, other);
    }
}
