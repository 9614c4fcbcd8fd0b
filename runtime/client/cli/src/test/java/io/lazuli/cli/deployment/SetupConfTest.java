package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SetupConfTest {

    @Test
    void whatIsNotAskedForIsOff() {
        assertEquals(new SetupConf(List.of(), false), SetupConf.parse("# This may include comments.\n"));
        assertEquals(new SetupConf(List.of("data-granter"), true), SetupConf.parse("grants = [data-granter]\nowners-group = on"));
    }

    @Test
    void aPackageCannotAskForOtherRolesOrReadTheCallersMachine() {
        assertRefused("not 'owner'", "grants = [owner]");
        assertRefused("not 'groups'", "groups = [admins]");
        assertRefused("neither includes", "include \"other.conf\"");
        assertRefused("nor substitutions", "grants = [${HOME}]");
        assertRefused("setup.conf: 2", "# Why?\nowners-group = perhaps");
    }

    private static void assertRefused(String reason, String text) {
        String message = assertThrows(CliException.class, () -> SetupConf.parse(text)).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
