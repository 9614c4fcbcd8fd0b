package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FormatRangeTest {

    @Test
    void travelsAsAClusterRole() {
        FormatRange range = new FormatRange(2, 13);
        assertEquals(range, FormatRange.ofClusterRoles(Set.of("storage", "node=formats", range.toClusterRole())));
        assertEquals(FormatRange.FIRST_RELEASE, FormatRange.ofClusterRoles(Set.of("storage")));
    }

    @Test
    void refusalTellsBothVersionsAndWhatToDo() {
        FormatRange range = new FormatRange(2, 3);
        assertEquals(Optional.empty(), range.refusal("it", 2));
        assertEquals(Optional.empty(), range.refusal("it", 3));
        assertEquals(Optional.of("it understands the formats of level 2 to 3, the cloud is at level 4: it is too old;"
                + " start it with the version of Lazuli that the cloud's other nodes run"), range.refusal("it", 4));
        assertEquals(Optional.of("it understands the formats of level 2 to 3, the cloud is at level 1: it is too new;"
                + " first bring every node of the cloud to a version in between"), range.refusal("it", 1));
    }
}
