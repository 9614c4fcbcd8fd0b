package io.lazuli.cli.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.monitor.StatusApi.Replica;
import io.lazuli.api.monitor.StatusApi.Status;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalStatusTest {

    private List<LocalNode> stopped;

    @BeforeEach
    void makeTwoNodes(@TempDir Path cloud) throws IOException {
        for (int number = 1; number <= 2; number++) {
            Files.writeString(Files.createDirectory(cloud.resolve("node-" + number)).resolve("node.conf"), """
                    lazuli.node { id = node-%d, host = 127.0.0.1 }
                    lazuli.ports.raft = %<d""".formatted(number));
        }
        stopped = new CloudDirectory(cloud).nodes();
    }

    @Test
    void nodesWithoutAProcessAreDownAndTheirReplicasAreNamed() {
        Reply<Status> status = LocalStatus.complete(Optional.of(Reply.read(ApiJson.read("""
                {"nodes": [{"id": "node-2", "pid": 0, "state": "up", "addedLater": 7}, {"id": "far", "pid": 9, "state": "up"}],
                "groups": [{"replicas": [{"node": "", "address": "127.0.0.1:1"}, {"node": "", "address": "127.0.0.1:3"}]}]}""",
                JsonNode.class), Status.class)), stopped);
        assertEquals(List.of("far up", "node-1 down", "node-2 down"), states(status));
        assertEquals(List.of("node-1", ""), status.value().groups().getFirst().replicas().stream().map(Replica::node).toList());
        assertEquals(7, status.json().at("/nodes/2/addedLater").asInt());
    }

    @Test
    void aCloudThatDoesNotAnswerIsShownFromItsDirectory() {
        Reply<Status> status = LocalStatus.complete(Optional.empty(), stopped);
        assertEquals(List.of("node-1 down", "node-2 down"), states(status));
        assertEquals("false []", status.json().get("ready") + " " + status.json().get("groups"));
    }

    private static List<String> states(Reply<Status> status) {
        return status.value().nodes().stream().map(node -> node.id() + " " + node.state()).toList();
    }
}
