package io.lazuli.database.plan;

import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.Upstream;
import java.util.Optional;

/**
 * What a supervisor tells a copy. The copy finds its part in the state by its token. Only stored states are sent, so a
 * supervisor that has been replaced sends nothing worse than an old order.
 *
 * @param upstream the primary of the state's epoch, once it has applied the state
 * @param room by which the primary limits writes
 * @param sizeBytes of the database on the primary
 * @param lagBytes of this copy; -1 if that is unknown
 * @param mayLeave the copy's node has said that it leaves, and no switchover is under way
 * @param mayPause commits do not need this standby, so it stops receiving while its disk is full
 * @param mayRestart it is this standby's turn to start with the present settings
 * @param primaryIsUnfit no copy gives up its data for those of this primary
 */
public record Order(
        DatabaseState state, Optional<Upstream> upstream, DiskPressure room, long sizeBytes, long lagBytes, boolean mayLeave,
        boolean mayPause, boolean mayRestart, boolean primaryIsUnfit) {

    /** Whether they differ only in figures. */
    public boolean demandsTheSameAs(Order other) {
        return state.revision() == other.state.revision() && upstream.equals(other.upstream) && room == other.room
                && mayLeave == other.mayLeave && mayPause == other.mayPause && mayRestart == other.mayRestart
                && primaryIsUnfit == other.primaryIsUnfit;
    }
}
