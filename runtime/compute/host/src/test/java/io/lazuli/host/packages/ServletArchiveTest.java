package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServletArchiveTest {

    @Test
    void onlyACurrentArchiveOfTheSameApiIsUsed(@TempDir Path directory) throws IOException {
        String ofRoleHosts = "-XX:AOTCache=" + directory.resolve("role-host.aot");
        List<Path> jars = List.of(Files.createFile(directory.resolve("jetty.jar")));
        Path archive = Files.createFile(directory.resolve("servlet-javax.aot"));
        assertEquals(Optional.of(archive), ServletArchive.find(ofRoleHosts, ServletApi.JAVAX, jars));
        assertEquals(Optional.empty(), ServletArchive.find(ofRoleHosts, ServletApi.JAKARTA, jars));
        assertEquals(Optional.empty(), ServletArchive.find("", ServletApi.JAVAX, jars));
        Files.setLastModifiedTime(archive, FileTime.fromMillis(1));
        assertEquals(Optional.empty(), ServletArchive.find(ofRoleHosts, ServletApi.JAVAX, jars));
    }

    @ParameterizedTest
    @CsvSource({"JAVA_OPTS, -Da=b -Xmx1g, true", "OTHER, -Xshare:off, true", "JAVA_OPTS, -Da=b -Xshare:off, false",
        "JAVA_TOOL_OPTIONS, -javaagent:a.jar, false", "CATALINA_OPTS, @options, false", "_JAVA_OPTIONS, -Xmn1g, false"})
    void aRoleWhoseOptionsMayConflictStartsWithoutTheArchive(String variable, String options, boolean used) {
        ServletContainer container = new ServletContainer(List.of(), Path.of("jars"), Optional.of(Path.of("a.aot")));
        assertEquals(used, container.jvmOptions(Map.of(variable, options)).contains("-XX:AOTCache=a.aot"));
    }
}
