package io.lazuli.host.session;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionRegistryTest {

    private final Sessions sessions = new SessionRegistry().with(null);
    private int runs;

    @Test
    void oneProjectLeavesSessionsForOthers() {
        List<Session> share = Stream.generate(() -> attach("red")).limit(SessionRegistry.MAX_SESSIONS_OF_PROJECT).toList();

        assertFalse(isRefused(share.getLast()));
        assertTrue(isRefused(attach("red")));
        assertFalse(isRefused(attach("blue")));
        share.getFirst().close();
        assertFalse(isRefused(attach("red")));
    }

    private Session attach(String project) {
        return sessions.attach(new CopyId(new InstanceKey(project, "web", ++runs), 1), project, Optional.empty());
    }

    private static boolean isRefused(Session session) {
        return session.started().toCompletableFuture().isCompletedExceptionally();
    }
}
