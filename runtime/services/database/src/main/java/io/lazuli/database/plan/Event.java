package io.lazuli.database.plan;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.WalPosition;

/** A decision about one database. Nobody acts on it before it is stored. */
public sealed interface Event extends Stored {

    record Defined(Definition definition) implements Event {}

    record Resized(int wantedCopies) implements Event {}

    /** The node shall have a copy. */
    record Placed(String node) implements Event {}

    /** The node erases its copy. */
    record Vacated(String node) implements Event {}

    /** A member is new, has started again, or has another voting state. */
    record MemberSet(Member member) implements Event {}

    record MemberDropped(String token) implements Event {}

    /** Clients are admitted from now on. */
    record Opened() implements Event {}

    record HandOverBegun(String successor, String reason) implements Event {}

    record ElectionBegun(String reason) implements Event {}

    /** Begins an election without a quorum. Its numbers are above all that a copy has seen, even if the store is older. */
    record LossAccepted(long epoch, long revision) implements Event {}

    record Elected(String token, WalPosition end, int timeline) implements Event {}
}
