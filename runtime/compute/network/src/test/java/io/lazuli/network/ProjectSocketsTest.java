package io.lazuli.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.net.listen.SandboxClients;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProjectSocketsTest {

    private static final int SANDBOXES = 4_000;

    private final DescriptorBudget descriptors = new DescriptorBudget();
    private final ProjectSockets sockets = new ProjectSockets(descriptors);
    private final Reach twoTeams = ReachTest.reachOf(false, "default", "a", "b");

    @Test
    void theConnectionsOfManySandboxesLeaveAnotherProjectItsQueries() {
        descriptors.measured(1_280, 0);
        assertEquals(384, connectFromEachSandbox(twoTeams));

        assertTrue(sockets.tryAcquireForQuery(caller("a", 0), twoTeams).isEmpty());
        assertTrue(sockets.tryAcquireForQuery(caller("b", SANDBOXES), twoTeams).isPresent());
        assertTrue(sockets.tryAcquireForConnection(caller("b", SANDBOXES), twoTeams).isPresent());
    }

    @Test
    void theSandboxesOfTheOnlyProjectGetAllDescriptors() {
        descriptors.measured(1_280, 0);
        assertEquals(512, connectFromEachSandbox(ReachTest.reachOf(false, "default", "a")));
    }

    @Test
    void unansweredQueriesAreLimitedForEachProject() {
        List<Runnable> releases = IntStream.range(0, SANDBOXES)
                .mapToObj(number -> sockets.tryAcquireForQuery(caller("a", number), twoTeams)).flatMap(Optional::stream).toList();
        assertEquals(ProjectSockets.MAX_QUERIES_PER_PROJECT, releases.size());
        assertTrue(sockets.tryAcquireForQuery(caller("b", SANDBOXES), twoTeams).isPresent());

        releases.getFirst().run();
        assertTrue(sockets.tryAcquireForQuery(caller("a", 0), twoTeams).isPresent());
    }

    private long connectFromEachSandbox(Reach reach) {
        return IntStream.range(0, SANDBOXES)
                .filter(number -> sockets.tryAcquireForConnection(caller("a", number), reach).isPresent()).count();
    }

    private static Caller caller(String project, int sandbox) {
        return new Caller(project, "shop", "web", 0, SandboxClients.shownOf(sandbox));
    }
}
