package io.lazuli.host.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoleHostArchiveTest {

    @Test
    void aWebRoleServesDespiteADamagedArchiveAndLoadsNoActorSystem(@TempDir Path scratch) throws Exception {
        Files.writeString(scratch.resolve("damaged.jsa"), "no archive");
        RoleHostArchive.rehearse(List.of("-XX:SharedArchiveFile=damaged.jsa", "-Xlog:class+load:file=classes"), scratch);
        String loaded = Files.readString(scratch.resolve("classes"));
        assertTrue(loaded.contains("HandlerExchange") && loaded.contains("QueueXml"));
        assertFalse(loaded.contains("ActorSystem"));
    }
}
