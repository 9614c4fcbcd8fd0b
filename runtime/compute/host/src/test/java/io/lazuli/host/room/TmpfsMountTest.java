package io.lazuli.host.room;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TmpfsMountTest {

    @Test
    void aTableOfMountsGivesEachTmpfsWithItsDeviceAndItsWayFromTheNode() {
        assertEquals(List.of(new TmpfsMount(50, "/proc/7/root/", false), new TmpfsMount(0x10002C, "/proc/7/root/a b\n\r", true)),
                TmpfsMount.parse(7, """
                        1 0 0:50 /newroot / ro,nosuid - tmpfs tmpfs rw
                        2 1 0:300 / /a\\040b\\012\r rw,nosuid shared:1 master:2 - tmpfs shm rw,size=8k
                        3 1 0:5 /null /dev/null rw - devtmpfs tmpfs rw
                        """));
    }

    @Test
    void aNameCannotForgeTheAnswerOfStatForAnotherPath() {
        String name = "/proc/7/root/x\ntmpfs 4096 99 0 9 0 /proc/8/root/dev";
        assertEquals(Map.of(name, new TmpfsStatTool.Usage(8_192, 3_072)),
                TmpfsStatTool.parse("tmpfs 4096 10 8 5 2 " + name + "\0ext2/ext3 4096 10 0 5 0 /proc/9/root/covered\0"));
    }
}
