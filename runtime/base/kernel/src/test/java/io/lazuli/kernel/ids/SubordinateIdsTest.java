package io.lazuli.kernel.ids;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SubordinateIdsTest {

    private static final SubordinateIds SCATTERED = new SubordinateIds("""
            # a comment
            ada:100000:65536
            nobody:65000:1000
            nobody:3000000000:1000
            65534:3000000500:1000
            nobody:broken
            65534:200000:100000
            nobody:900000:65536
            """);

    @Test
    void rangesByNameAndNumberAreJoinedWithoutRepeatingAnId() {
        assertEquals("0 65534 1\n1 3000000000 1000\n1001 200000 64536\n", SCATTERED.mapOf("nobody", 65_534, 65_534).text());
    }

    @Test
    void aFreeRangeCompletesAnyFileAndMapsBothWays() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 300; round++) {
            List<IdRange> ranges = Stream.generate(() -> new IdRange(random.nextInt(1, 400_000), random.nextInt(1, 70_000)))
                    .limit(random.nextInt(6)).toList();
            String text = ranges.stream().map(range -> random.nextInt(7, 9) + ":" + range.first() + ":" + range.count() + "\n")
                    .collect(Collectors.joining());
            IdRange free = new SubordinateIds(text).freeRange(List.of(120_000L));
            assertTrue(ranges.stream().noneMatch(free::overlaps), text);
            IdMap map = new SubordinateIds(text + "me:" + free.first() + ":65536").mapOf("me", 7, 120_000);
            int id = random.nextInt(IdMap.IMAGE_IDS);
            assertEquals(id, map.toImage(map.toMachine(id)).orElseThrow());
            assertTrue(map.toImage(120_000).isEmpty());
            assertEquals(map, IdMap.parse(map.text()));
        }
    }

    @Test
    void theProblemNamesEachRemedyAndRootNeedsNone() {
        SubordinateIds few = new SubordinateIds("ada:100000:10");
        assertEquals("the node has no subordinate ids; install the package uidmap; run 'sudo usermod --add-subgids 100010-165545"
                + " ada'; then stop the node and start it again",
                new IdRights("ada", 7, 7, SCATTERED, few, false, false).problem().orElseThrow());
        assertTrue(new IdRights("ada", 7, 7, SCATTERED, SCATTERED, true, true).problem().orElseThrow().contains("NoNewPriv"));
        assertTrue(new IdRights("root", 0, 0, few, few, false, true).problem().isEmpty());
    }

    @Test
    @Needs({Prerequisite.OVERLAYS, Prerequisite.UIDMAP})
    void theLauncherMapsTheSameIdsAndThenForbidsNewPrivileges() throws IOException {
        SubordinateIds groups = new SubordinateIds("nobody:500000:65536\n");
        assertEquals("NoNewPrivs: 1\n" + SCATTERED.mapOf("nobody", 65_534, 65_534).text()
                + groups.mapOf("nobody", 65_534, 65_534).text(), launchNode(SCATTERED, groups));
        assertEquals("NoNewPrivs: 1\n", launchNode(SCATTERED, new SubordinateIds("")));
    }

    /** In a mount namespace with its own {@code /etc}. A script stands for the JVM. */
    private static String launchNode(SubordinateIds users, SubordinateIds groups) throws IOException {
        return SystemTool.run(List.of("unshare", "--mount", "sh", "-ec", """
                exec 3<"$0"; umask 022; mount -t tmpfs t /tmp; cd /tmp; mkdir -p etc bin lib samples jdk/bin; cat <&3 >bin/lazuli
                printf %s "$1" >etc/subuid; printf %s "$2" >etc/subgid; mount -t overlay -o lowerdir=etc:/etc o /etc
                touch built lib/lazuli-node-1.jar; echo JAVA_VERSION=25 >jdk/release
                echo 'grep NoNewPrivs /proc/self/status
                    nsenter --preserve-credentials --user=/proc/$$/fd/8 cat /proc/self/uid_map /proc/self/gid_map' >jdk/bin/java
                chmod +x jdk/bin/java
                LAZULI_NO_NEW_PRIVILEGES=yes setpriv --reuid 65534 --regid 65534 --clear-groups sh bin/lazuli node | xargs -L 1
                """, Path.of("../../bin/lazuli").toAbsolutePath().toString(), users.text(), groups.text()),
                Duration.ofMinutes(1));
    }
}
