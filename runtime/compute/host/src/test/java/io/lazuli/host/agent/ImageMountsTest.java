package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.spec.role.ContainerOptions;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.Sizing;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories in memory, files with secrets, first contents, and mounts within each other. */
@Tag(Area.CONTAINERS)
@Needs({Prerequisite.RUNC, Prerequisite.BUSYBOX, Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES})
class ImageMountsTest extends ImageFixture {

    @Test
    void aSecretReachesSettingsCommandsChecksAndFilesButNoLog() {
        image.user("app");
        container = new ContainerOptions(true, Map.of(), false);
        settings = Map.of("URL", "<$(secret:TOKEN)>");
        files = Map.of("/app", "conf", "/app/bin/tool", "seed/tool");
        health = new ImageHealth(false, List.of("sh", "-c", "[ \"$0\" = \"$URL\" ]", "<$(secret:TOKEN)>"), 100, 0, 0, 2);
        options = options.withCommand(List.of("sh", "-c", "for text in \"$URL\" \"$0\" \"$1\" \"`/app/bin/tool`\"; do"
                + " [ \"$text\" = \"<$TOKEN>\" ] && printf same,; done; echo; /app/bin/tool;"
                + " stat -c mode=%a /app/bin/tool" + WAIT, "$(URL)", "<$(secret:TOKEN)>"));
        run("");
        assertLogged("same,same,same,same,", "<[hidden]>", "mode=755");
    }

    @Test
    void aFileWithASecretIsReadOnlyAlsoForRoot() {
        container = new ContainerOptions(true, Map.of(), false);
        files = Map.of("/tool", "seed/tool");
        run("echo >/tool");
        assertLogged("Read-only file system");
    }

    @Test
    void withoutTheKeyAReferenceStays() {
        settings = Map.of("URL", "$(secret:TOKEN)");
        files = Map.of("/tool", "seed/tool");
        run("echo $URL `/tool`");
        assertLogged("$(secret:TOKEN) <$(secret:TOKEN)>");
    }

    @Test
    void aTmpfsHasDockersDefaultsAndItsOptions() {
        needSubordinateIds();
        options = options.with("sizing", new Sizing(ScaleRule.NONE, new Resources(48, 0), false));
        files = Map.of("/fixed/a/site", "conf/site");
        container = new ContainerOptions(false, Map.of("/data", "", "/new", "size=1g", "/fixed", "ro", "/dev/shm", "size=2m",
                "/own", "size=1048576,mode=750,uid=101,gid=102,exec"), false);
        run("for one in /data/ /new /own /dev/shm; do echo $one $(stat -c %u:%g:%a $one) $(($(stat -fc %b*%S $one) >> 20))M"
                + " $(ls $one) $(echo '#!/bin/sh' >$one/x; chmod +x $one/x; $one/x 2>/dev/null && echo runs).; done;"
                + " echo $(cat /fixed/a/site) $(touch /fixed/x 2>&1)");
        assertLogged("/data/ 0:0:770 48M .", "/new 0:0:1777 48M .", "/own 101:102:750 1M runs.", "/dev/shm 0:0:1777 2M .",
                "packed touch: /fixed/x: Read-only");
    }

    @Test
    void theFilesOfAllTmpfsCountAsMemory() {
        options = options.with("sizing", new Sizing(ScaleRule.NONE, new Resources(48, 0), false));
        container = new ContainerOptions(false, Map.of("/a", "", "/b", ""), false);
        image.command("sh", "-c", "for one in a b; do dd if=/dev/zero of=/$one/x bs=1M count=40; done; sleep 600");
        assertFails("killed it at its limit of 48 MiB");
    }

    @Test
    void theTimeZoneLeavesTheFileBehindTheImagesLinkAlone() {
        image.layer(new TestTar().file("usr/share/zoneinfo/UTC", "of the image")
                .symlink("etc/localtime", "/usr/share/zoneinfo/UTC")).user("app");
        container = new ContainerOptions(false, Map.of(), true);
        run("echo $(head -c 4 /etc/localtime) $(cat /usr/share/zoneinfo/UTC);"
                + " readlink /etc/localtime | grep -q \"zoneinfo/$(cat /etc/timezone)$\" && echo named");
        assertLogged("TZif of the image", "named");
    }

    @Test
    void mountsLieInAFolderThatLacksTheirPoints() throws IOException {
        image.layer(new TestTar().file("app/modules/lib", "of-image\n"));
        files = Map.of("/app", "seed", "/app/link/conf", "conf", "/app/link/conf/a/site", "conf/site");
        container = new ContainerOptions(false, Map.of("/app/x/y/tmp", ""), false);
        mountVolumes("/app/modules");
        run("echo $(cat /app/modules/lib /app/empty/conf/site /app/link/conf/a/site) $(ls /app)"
                + " $(touch /app/modules/new /app/x/y/tmp/new /app/x/new 2>&1)");
        assertLogged("of-image packed packed empty link modules tool x touch: /app/x/new: Read-only");
        try (Stream<Path> cached = Files.walk(directory.resolve("host/packages"))) {
            assertEquals(List.of(), cached.filter(path -> path.endsWith("modules") || path.endsWith("empty/conf")).toList());
        }
    }

    @Test
    void theImagesUserWritesBesideAFileInAVolume() {
        needSubordinateIds();
        image.user("app");
        files = Map.of("/state/a/b/site", "conf/site", "/memory/a/site", "conf/site");
        container = new ContainerOptions(false, Map.of("/memory", ""), false);
        mountVolumes("/state");
        run("touch /state/a/new /state/a/b/new /memory/a/new && echo beside $(cat /state/a/b/site)");
        assertLogged("beside packed");
    }

    @Test
    void aLinkInAVolumeLeadsToNoDirectoryOfTheNode(@TempDir Path ofNode) {
        mountVolumes("/state");
        run("ln -s " + ofNode + " /state/link");
        stop();
        files = Map.of("/state/link/made/site", "conf/site");
        run("echo through $(cat /state/link/made/site)");
        awaitLog(KEY, log -> log.contains("through packed"));
        assertFalse(Files.exists(ofNode.resolve("made")));
    }

    @Test
    void aNewVolumeBeginsWithAFolderOfThePackageOnce() {
        needSubordinateIds();
        image.user("app");
        files = Map.of("/data", "seed", "/state", "seed");
        mountVolumes("/data", "/state");
        run("echo $(ls /data/) $(stat -c %u:%g:%a /data/ /data/tool /state /state/tool /state/empty) $(readlink /state/link);"
                + " rm /state/tool");
        assertLogged("empty link tool 7:8:755 7:8:755 101:102:755 101:102:755 101:102:755 empty");
        stop();
        run("echo again $(ls /state).");
        awaitLog(KEY, log -> log.contains("again empty link."));
    }

    private void mountVolumes(String... paths) {
        options = options.withVolumes(new VolumeOptions(IntStream.range(0, paths.length)
                .mapToObj(index -> new VolumeMount("v" + index, paths[index], 1 << 20)).toList(), false, "", 0));
    }
}
