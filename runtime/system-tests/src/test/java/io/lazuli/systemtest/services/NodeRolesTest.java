package io.lazuli.systemtest.services;

import io.lazuli.node.Services;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestNetwork;
import io.lazuli.testing.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service must not require what only the services of another node role provide. */
class NodeRolesTest {

    @ParameterizedTest
    @ValueSource(strings = {"storage", "compute", "edge"})
    void aNodeWithOneRoleStartsItsServicesAndBecomesAMember(String role, @TempDir Path data) throws IOException {
        try (TestNetwork network = new TestNetwork()) {
            TestNode node = new TestNode(data.resolve("node-1"), Optional.empty(), network,
                    "lazuli.node { roles = [" + role + "], role-queue-endpoints = [\"127.0.0.1:1\"] }", Services::all);
            try {
                node.start();
                Await.until("it is a member", () -> node.runs()
                        && node.system().filter(system -> Cluster.get(system).selfMember().status() == MemberStatus.up())
                                .isPresent());
            } finally {
                node.kill();
                node.ports.close();
            }
        }
    }
}
