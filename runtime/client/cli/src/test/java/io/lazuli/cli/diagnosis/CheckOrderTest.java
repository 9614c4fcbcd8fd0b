package io.lazuli.cli.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.cli.CliServices;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckOrderTest {

    @Test
    void releasedChecksKeepTheirLabelsAndTheirOrder() {
        List<String> released = List.of("nodes", "start", "copies", "clocks", "disk-speed", "disk-room", "ports", "jdk", "files",
                "memory", "configuration", "versions", "certificates", "workflows", "databases", "access", "isolation",
                "identities", "webdav", "warnings", "work");
        List<Check> ofServices =
                CliServices.ALL.stream().flatMap(service -> service.checks().stream()).map(ServiceCheck::check).toList();

        assertEquals(released, Check.inOrder(ofServices).stream().map(Check::label).filter(released::contains).toList());
    }
}
