package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.cluster.Roster;
import io.lazuli.database.archive.RestoreEndpoint;
import io.lazuli.database.board.AgentReport;
import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.proxy.DatabaseEdge;
import io.lazuli.gateway.feed.GatewayFeed;
import io.lazuli.host.GatewayDemand;
import io.lazuli.host.NodeAgentProtocol;
import io.lazuli.host.publish.WebPublisher;
import io.lazuli.monitor.diagnosis.Informant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReceptionistKeysTest {

    @Test
    void oldAndNewNodesFindEachOthersActors() throws IOException {
        List<String> released = Files.readAllLines(Path.of("src/test/resources/receptionist-keys.txt")).stream()
                .filter(line -> !line.startsWith("#")).toList();
        assertEquals(released, Stream.of(Roster.SERVICE_KEY, Informant.keyOf("node-1"), GatewayFeed.SERVICE_KEY,
                NodeAgentProtocol.SERVICE_KEY, WebPublisher.SERVICE_KEY, WebPublisher.GATEWAYS_KEY, AgentRequest.KEY,
                AgentReport.KEY, DatabaseEdge.SERVICE_KEY, RestoreEndpoint.KEY, GatewayDemand.KEY)
                        .map(Object::toString).toList());
    }
}
