package io.lazuli.systemtest.services;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.meter.price.PriceSheet;
import io.lazuli.meter.price.PriceUnit;
import io.lazuli.node.Services;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Service;
import io.lazuli.service.usage.Meter;
import io.lazuli.storage.model.PartitionKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What every service promises, as far as its descriptor tells. {@code DeclarationsTest} has the permissions of the routes. */
class ServiceContractTest {

    private static final List<Descriptor> SERVICES = Services.all().stream().map(Service::describe).toList();
    private static final List<RowKind> ROWS = SERVICES.stream().flatMap(service -> service.rows().stream()).toList();
    private static final List<Port> PORTS = SERVICES.stream().flatMap(service -> service.ports().stream()).toList();

    @Test
    void everyKindOfPartitionBelongsToAServiceAndNoRowsToTwo() {
        assertEquals(EnumSet.allOf(PartitionKind.class), ROWS.stream().map(RowKind::partitions).collect(Collectors.toSet()));
        for (RowKind kind : ROWS) {
            assertEquals(List.of(kind), ROWS.stream()
                    .filter(other -> other.partitions() == kind.partitions() && other.prefix().startsWith(kind.prefix()))
                            .toList());
        }
    }

    @Test
    void everyKindOfRowsIsBackedUpByExactlyOneServiceOrSaysWhyNot() {
        for (RowKind kind : ROWS) {
            switch (kind.fate()) {
                case RowKind.BackedUp backedUp -> assertEquals(
                        1, SERVICES.stream().filter(service -> service.backupItems().contains(backedUp.item())).count(),
                        "" + kind);
                case RowKind.Transient left -> assertFalse(left.reason().isBlank(), "" + kind);
            }
        }
    }

    @Test
    void rowsOfAnAccountAreInTheBackupOfThatAccount() {
        for (RowKind kind : ROWS) {
            if (kind.lifetime() == Lifetime.ACCOUNT && kind.fate() instanceof RowKind.BackedUp backedUp) {
                assertTrue(backedUp.item().hasAccount(), "" + kind);
            }
        }
    }

    @Test
    void everyRowOfThePortTableBelongsToOneServiceAndNoServiceHasAnotherPort() {
        assertEquals(PortTable.all().stream().collect(Collectors.toMap(Port::name, Port::usualNumber)),
                PORTS.stream().collect(Collectors.toMap(Port::name, Port::usualNumber)));
    }

    @Test
    void everyPortIsInThePortPlanAndInTheSettings() {
        Map<String, Integer> declared = PORTS.stream().filter(port -> port.numbering() == Port.Numbering.PLANNED)
                .collect(Collectors.toMap(Port::name, Port::usualNumber));
        assertEquals(declared, PortPlan.ports(1, 0));
        ConfigFactory.defaultReference().getObject("lazuli.ports").unwrapped().forEach(
                (name, number) -> assertEquals(declared.getOrDefault(name, 0), number, name));
    }

    @Test
    void portsOfTwoNodesOnOneMachineNeverMeet() {
        // The nodes of a machine are 100 apart, and no cloud reaches from the ports for clients to those between nodes.
        assertEquals(PORTS.size(), PORTS.stream().map(port -> port.scheme() + port.usualNumber() % 100).distinct().count());
    }

    @Test
    void everyPortIsInTheManualsTableForFirewalls() throws IOException {
        String table = Files.readAllLines(Path.of("../docs/reference/ports.md")).stream().filter(line -> line.startsWith("| "))
                .map(line -> line.split("\\|")[1]).collect(Collectors.joining());
        PORTS.forEach(port -> assertTrue(table.contains(Integer.toString(port.usualNumber())), port::name));
    }

    @Test
    void everyMeterCountsSomethingAndAllThatIsCountedCanBeGivenAPrice() {
        Set<Meter> used = EnumSet.noneOf(Meter.class);
        for (Descriptor.Metered metered : SERVICES.stream().flatMap(service -> service.metered().stream()).toList()) {
            for (Meter meter : metered.meters()) {
                String price = meter.id() + "/" + metered.resource() + " 1 per " + PriceUnit.of(meter).getFirst().word();
                assertDoesNotThrow(() -> PriceSheet.parse("currency EUR\n" + price), price);
                used.add(meter);
            }
        }
        assertEquals(EnumSet.allOf(Meter.class), used);
    }
}
