package io.lazuli.database.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DatabaseStatus.Copy;
import io.lazuli.database.model.DatabaseStatus.Role;
import io.lazuli.database.model.DiskPressure;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The offer to accept a loss can be taken out of a status. */
class LossOfferTest {

    @Test
    void onlySilentVotersAreAtStakeAndTheCauseStaysWithoutTheOffer() {
        DatabaseStatus status = new DatabaseStatus("id", DatabaseStatus.Health.WAITING, 1, 1, "a", 0, 3, DiskPressure.AMPLE,
                List.of(copy("a", Role.PRIMARY, true), copy("b", Role.AWAY, true), copy("c", Role.AWAY, false)),
                List.of("It waits for b. " + LossOffer.of("shop"), "The copy on b is away."));
        assertEquals(Set.of("b"), LossOffer.nodesAtStake(status));
        assertEquals(List.of("It waits for b. 'lazuli status' tells which nodes still run.", "The copy on b is away."),
                LossOffer.withheld(status).problems());
    }

    private static Copy copy(String node, Role role, boolean votes) {
        return new Copy(node, role, votes, 0, 0, 0, 0, 0);
    }
}
