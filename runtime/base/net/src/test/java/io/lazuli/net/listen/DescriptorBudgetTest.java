package io.lazuli.net.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.net.listen.DescriptorBudget.Use;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DescriptorBudgetTest {

    private final DescriptorBudget budget = new DescriptorBudget();

    @Test
    void clientsLeaveTheReserveAndManagementGetsInAfterThem() {
        budget.measured(1_024, 368);
        List<Runnable> proxied = takeAll(Use.PROXIED, true);
        assertEquals(200, proxied.size());
        assertEquals(0, takeAll(Use.DIRECT, true).size());
        assertEquals(32, takeAll(Use.MANAGEMENT, true).size());
        proxied.forEach(Runnable::run);
        assertEquals(400, takeAll(Use.DIRECT, true).size());
    }

    @Test
    void oneAddressLeavesAQuarterAndWhatTheStoreOpensIsTakenFromThat() {
        budget.measured(1_024, 368);
        assertEquals(300, takeAll(Use.DIRECT, false).size());
        budget.measured(1_024, 368 + 300 + 40);
        assertEquals(60, takeAll(Use.DIRECT, true).size());
    }

    private List<Runnable> takeAll(Use use, boolean trusted) {
        return Stream.generate(() -> budget.tryAcquire(InetAddress.getLoopbackAddress(), use, any -> trusted))
                .takeWhile(Optional::isPresent).map(Optional::orElseThrow).toList();
    }
}
