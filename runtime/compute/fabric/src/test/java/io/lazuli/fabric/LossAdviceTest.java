package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.spec.agent.UnsavedPath;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LossAdviceTest {

    @Test
    void flagsHaveNamesOfTheirOwnAndSurviveAShell() {
        assertEquals(List.of("--volume data keeps it", "--volume 'it-s=it'\\''s' keeps it", "--volume data-2=var/data keeps it",
                "--volume 'node-red=~/.node-red' keeps it"), remedies(List.of("web"), "data", "it's", "var/data", "~/.node-red"));
    }

    @Test
    void aFlagNamesOneOfSeveralRoles() {
        assertEquals(List.of("--volume web.data keeps it"), remedies(List.of("web", "mail"), "data", "data"));
    }

    @Test
    void noFlagIsOfferedThatCannotWork() {
        assertFalse(remedies(List.of("web"), "a\nb", "a,size=1G", "$(a)").toString().contains("--volume"));
        assertFalse(remedies(List.of("mail"), "data").toString().contains("--volume"));
        assertFalse(remedies(List.of("web"), "/data/of/an/image").toString().contains("--volume"));
    }

    private static List<String> remedies(List<String> nextRoles, String... directories) {
        UnsavedSearch.Finding finding = new UnsavedSearch.Finding(new InstanceKey("wiki", "web", 0),
                Stream.of(directories).map(path -> new UnsavedPath(path, UnsavedPath.Kind.DIRECTORY)).toList(), true);
        List<RoleSpec> roles = nextRoles.stream()
                .map(name -> new RoleSpec(name, RoleKind.WEB, "", Isolation.PROCESS, 1, 1, Map.of(), 1)).toList();
        return LossAdvice.of(List.of(finding), roles).stream().map(ConfigApi.Loss::remedy).toList();
    }
}
