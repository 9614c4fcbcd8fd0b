package io.lazuli.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.UniqueAddress;
import org.junit.jupiter.api.Test;

class QuarantinesTest {

    private final Quarantines quarantines = new Quarantines();

    @Test
    void oneBusyMemberOfManyEndsNobody() {
        quarantines.add(member(5), 0);
        assertFalse(quarantines.proveRemoval(members(5), 1));
        assertFalse(quarantines.proveRemoval(members(4), Quarantines.LONE_WITNESS_NANOS));
    }

    @Test
    void twoMembersProveTheRemoval() {
        quarantines.add(member(4), 0);
        quarantines.add(member(5), 0);
        assertTrue(quarantines.proveRemoval(members(5), 1));
    }

    @Test
    void oneIsEnoughAmongThreeOrIfItStaysAMember() {
        quarantines.add(member(2), 0);
        assertTrue(quarantines.proveRemoval(members(3), 1));
        assertTrue(quarantines.proveRemoval(members(5), Quarantines.LONE_WITNESS_NANOS));
    }

    private static Set<UniqueAddress> members(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(QuarantinesTest::member).collect(Collectors.toSet());
    }

    private static UniqueAddress member(int number) {
        return new UniqueAddress(new Address("pekko", "lazuli", "127.0.0.1", number), (long) number);
    }
}
