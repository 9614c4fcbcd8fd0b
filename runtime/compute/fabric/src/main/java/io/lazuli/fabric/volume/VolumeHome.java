package io.lazuli.fabric.volume;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a volume is. While no node holds it, its newest snapshot is all of it, and any node may claim it.
 *
 * @param node that holds it; empty if none does
 * @param token of the holder's directory. Each claim makes a new one, so it fences the holders before. While no node holds
 *     the volume it is empty, or names the node that has lost it without a last snapshot
 * @param lost why the holder's directory cannot be used; empty if it can
 * @param moveTarget empty unless it moves to a certain node. It stays until the next claim
 * @param directories the nodes that may have a directory of it: the holder, former holders and targets of moves
 */
public record VolumeHome(String node, String token, String lost, Move move, String moveTarget, Set<String> directories) {

    public static final VolumeHome NONE = new VolumeHome("", "", "", Move.NONE, "", Set.of());

    private static final String ABANDONED_ON = "abandoned-on-";

    /** The names are stored. */
    public enum Move {
        NONE,
        /** The target copies the newest snapshot while the instance runs. */
        COPYING_AHEAD,
        /** The holder waits for jobs, stops the instance, takes a snapshot and releases the volume. */
        RELEASING
    }

    public VolumeHome {
        directories = Set.copyOf(directories);
    }

    public boolean isHeld() {
        return !node.isEmpty();
    }

    public VolumeHome claimedBy(String holder, String newToken) {
        return new VolumeHome(holder, newToken, "", Move.NONE, "", directories).withDirectoryOn(holder);
    }

    /** After the holder's last snapshot. */
    public VolumeHome released() {
        return unheld(isHeld() ? "" : token);
    }

    /** Releases it without a last snapshot, as a failover does. */
    public VolumeHome abandoned() {
        return unheld(isHeld() ? ABANDONED_ON + node : token);
    }

    /** As {@link #abandoned}, and that node shall claim it. */
    public VolumeHome abandonedFor(String target) {
        return new VolumeHome("", abandoned().token, "", Move.NONE, target, directories);
    }

    /** Whether that node has yet to store its directory. The next claim ends this, because it replaces the token. */
    public boolean isAbandonedOn(String other) {
        return token.equals(ABANDONED_ON + other);
    }

    /** After that node has found that the snapshots have all of its directory. */
    public VolumeHome storedBy(String other) {
        return isAbandonedOn(other) ? unheld("") : this;
    }

    private VolumeHome unheld(String otherToken) {
        return new VolumeHome("", otherToken, "", Move.NONE, moveTarget, directories);
    }

    /** Changes nothing if that move is under way. @param target empty if no instance waits for the volume */
    public VolumeHome movingTo(String target) {
        return !isHeld() || target.equals(node) || (move != Move.NONE && target.equals(moveTarget)) ? this
                : new VolumeHome(node, token, lost, target.isEmpty() ? Move.RELEASING : Move.COPYING_AHEAD, target, directories);
    }

    /** Without its move. */
    public VolumeHome staying() {
        return new VolumeHome(node, token, lost, Move.NONE, "", directories);
    }

    public VolumeHome withDirectoryOn(String other) {
        return new VolumeHome(node, token, lost, move, moveTarget,
                Stream.concat(directories.stream(), Stream.of(other)).collect(Collectors.toSet()));
    }

    public VolumeHome withoutDirectoryOn(String other) {
        return new VolumeHome(node, token, lost, move, moveTarget,
                directories.stream().filter(one -> !one.equals(other)).collect(Collectors.toSet()));
    }

    public VolumeHome withLost(String other) {
        return new VolumeHome(node, token, other, move, moveTarget, directories);
    }

    public VolumeHome withMove(Move other) {
        return new VolumeHome(node, token, lost, other, moveTarget, directories);
    }
}
