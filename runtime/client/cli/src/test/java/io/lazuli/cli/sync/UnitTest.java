package io.lazuli.cli.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;

class UnitTest {

    private static final String ODD = "/a b/\"ü\" 100%h $HOME\\;<&>\nx";
    private static final Unit UNIT = new Unit(List.of("/opt/lazuli", "sync", ODD), Map.of("JAVA_HOME", "/$j%"));

    @Test
    void systemdGetsOddPathsAsTheyAre() {
        List<String> lines = UNIT.forSystemd().lines().toList();
        assertTrue(lines.containsAll(List.of(
                "ExecStart=/bin/sh \"/opt/lazuli\" \"sync\" \"/a b/\\\"ü\\\" 100%%h $$HOME\\\\;<&>\\u000ax\"",
                "Environment=\"JAVA_HOME=/$j%%\"", "RestartPreventExitStatus=2 5")), lines.toString());
    }

    @Test
    void launchdGetsOddPathsAsTheyAre() throws Exception {
        NodeList strings = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder()
                .parse(new ByteArrayInputStream(UNIT.forLaunchd(Path.of("/log")).getBytes(StandardCharsets.UTF_8)))
                .getElementsByTagName("string");
        assertEquals(ODD, strings.item(3).getTextContent());
    }
}
