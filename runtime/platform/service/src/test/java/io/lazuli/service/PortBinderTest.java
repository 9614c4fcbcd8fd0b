package io.lazuli.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.service.PortBinder.Binding;
import io.lazuli.service.PortBinder.WhenNotShareable;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class PortBinderTest {

    private static final HostPort ADDRESS = new HostPort("127.0.0.1", 10_077);

    private final NodeWarnings warnings = new NodeWarnings();
    private PortOwner owner = PortOwner.NOBODY;
    private boolean taken;
    private int listeners;

    @Test
    void anOwnPortThatIsTakenRaisesAWarningWithoutAProbe() {
        taken = true;
        PortBinder binder = binder(WhenNotShareable.RETRY);
        binder.add(new Binding("toy", ADDRESS, false, false, Assertions::fail, this::listen));

        assertTrue(binder.bindPending());
        assertWarning("in use", "toy");
    }

    @Test
    void thePortOfAnotherServiceIsNeitherProbedNorBound() {
        PortBinder binder = binder(WhenNotShareable.RETRY);
        binder.add(new Binding("toy", ADDRESS, true, true, Assertions::fail, Assertions::fail));

        assertTrue(binder.bindPending());
        assertWarning("another service of this node has that port", "shared-toy");
    }

    @Test
    void thePortOfAStrangerIsNotBoundEvenAfterItHasLeft() {
        owner = PortOwner.STRANGER;
        PortBinder binder = binderOfSharedPort(WhenNotShareable.RETRY);
        assertTrue(binder.bindPending());

        owner = PortOwner.NOBODY;
        assertTrue(binder.bindPending());
        assertEquals(0, listeners);
        assertWarning("another program or cloud listens there", "shared-toy");
    }

    @Test
    void aSilentOwnerIsProbedAgainAndTheWarningEndsWithTheBind() {
        owner = PortOwner.UNKNOWN;
        PortBinder binder = binderOfSharedPort(WhenNotShareable.WARN);
        assertFalse(binder.bindPending());
        assertWarning("a program listens there that does not answer", "shared-toy");

        owner = PortOwner.OWN_CLOUD;
        assertTrue(binder.bindPending());
        assertEquals(1, listeners);
        assertEquals(List.of(), warnings.current());
    }

    @Test
    void aPortThatCannotBeSharedIsTakenOverWithoutAWarning() {
        owner = PortOwner.OWN_CLOUD;
        taken = true;
        PortBinder binder = binderOfSharedPort(WhenNotShareable.RETRY);
        assertFalse(binder.bindPending());
        assertEquals(List.of(), warnings.current());

        owner = PortOwner.NOBODY;
        taken = false;
        assertTrue(binder.bindPending());
        assertEquals(1, listeners);
    }

    @Test
    void aPortThatCannotBeSharedRaisesAWarningIfTheServiceDoesNotRetry() {
        owner = PortOwner.OWN_CLOUD;
        taken = true;

        assertTrue(binderOfSharedPort(WhenNotShareable.WARN).bindPending());
        assertWarning("in use", "shared-toy");
    }

    @Test
    void nothingIsBoundAfterTheStop() {
        PortBinder binder = binderOfSharedPort(WhenNotShareable.RETRY);
        binder.stop();

        assertTrue(binder.bindPending());
        assertEquals(0, listeners);
    }

    private PortBinder binder(WhenNotShareable whenNotShareable) {
        return new PortBinder(warnings, "toy", "toys", whenNotShareable);
    }

    private PortBinder binderOfSharedPort(WhenNotShareable whenNotShareable) {
        PortBinder binder = binder(whenNotShareable);
        binder.add(new Binding("toy", ADDRESS, true, false, () -> owner, this::listen));
        return binder;
    }

    private void listen() {
        if (taken) {
            throw new IllegalStateException("in use");
        }
        listeners++;
    }

    private void assertWarning(String obstacle, String key) {
        assertEquals(List.of("toys are not served at 127.0.0.1:10077: " + obstacle + "; free the port or set lazuli.ports." + key
                + ", and restart the node"), warnings.current());
    }
}
