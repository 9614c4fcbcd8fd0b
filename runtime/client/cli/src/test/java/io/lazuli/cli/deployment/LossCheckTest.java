package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class LossCheckTest {

    @Test
    void onlyATerminalWithoutYesWaits() {
        List<String> notes = new ArrayList<>();
        assertEquals(Duration.ZERO, new LossCheck().announceWait(false, notes::add));
        assertEquals(Duration.ZERO, CommandLine.populateCommand(new LossCheck(), "--yes").announceWait(true, notes::add));
        assertEquals(List.of(), notes);
        assertEquals(Duration.ofSeconds(10), new LossCheck().announceWait(true, notes::add));
        assertTrue(notes.getFirst().startsWith("Ctrl-C keeps these files"));
    }
}
