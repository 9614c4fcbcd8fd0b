package io.lazuli.packing.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComposeMountsTest extends ComposeFolderFixture {

    private static final String DATA = "services: {db: {image: x, volumes: ['./data:/var/lib/db']}}";
    private static final DeployTarget WITH_VOLUME = new DeployTarget() {
        @Override
        public boolean hasVolume(String volume) {
            return volume.equals("dir-data");
        }
    };

    private static ComposeOptions asVolume(String path) {
        return new ComposeOptions(Map.of(), List.of(), List.of(), true, List.of(), List.of(path), Optional.empty());
    }

    @Test
    void aMissingOrEmptyFolderIsOneVolumeForAllThatMountIt() throws Exception {
        write("cache/inner/.gitkeep", "");
        ComposeFile file = read("""
                services:
                  web: {image: x, volumes: ["./media/:/www:ro", "./cache:/cache"]}
                  worker: {image: x, volumes: [{type: bind, source: media, target: /media}]}
                """, OPTIONS, DeployTarget.UNKNOWN);
        assertEquals(ConfigFactory.parseString("""
                dir-media { path = /www, shared = true, read-only = true }, dir-cache.path = /cache
                """), roles(file).getConfig("web.volumes"));
        assertTrue(roles(file).getBoolean("worker.volumes.dir-media.shared"));
        assertLines(file.warnings(),
                "2: ./cache is the volume 'dir-cache'", "2: ./media/ is the volume", "3: media is the volume");
    }

    @Test
    void aFolderThatIsFilledLaterStaysItsVolumeAndIsNotSent() throws Exception {
        write("data/local.db", "of a test on this machine");
        ComposeFile file = read(DATA, OPTIONS, WITH_VOLUME);
        assertEquals("/var/lib/db", roles(file).getString("db.volumes.dir-data.path"));
        assertEquals(Map.of(), packedFiles(file));
        assertLines(file.warnings(), "1: ./data is the volume 'dir-data' in the cloud, so the folder is not sent");
    }

    @Test
    void aFilledFolderIsReadOnlyUnlessItIsNamedAsTheFirstContentOfAVolume() throws Exception {
        write("data/first.db", "rows");
        assertFalse(roles(read(DATA, OPTIONS, DeployTarget.UNKNOWN)).hasPath("db.volumes"));
        Config first = roles(read(DATA, asVolume("data"), DeployTarget.UNKNOWN)).getConfig("db");
        assertEquals("/var/lib/db", first.getString("volumes.dir-data.path"));
        assertEquals(Map.of("/var/lib/db", "files/data"), first.getObject("files").unwrapped());
        assertFalse(roles(read(DATA, asVolume("data"), WITH_VOLUME)).hasPath("db.files"));
        assertTrue(assertThrows(ComposeException.class, () -> read(DATA, asVolume("other"), DeployTarget.UNKNOWN)).getMessage()
                .contains("--as-volume other is no folder that a service mounts"));
    }

    @Test
    void foldersWithSimilarNamesAreDifferentVolumes() throws Exception {
        assertEquals(3, roles(read("services: {a: {image: x, volumes: ['./a/b:/1', './a-b:/2', './a_b:/3']}}", OPTIONS,
                DeployTarget.UNKNOWN)).getObject("a.volumes").size());
    }

    @Test
    void theTimeZoneAndATmpfsNeedNoPathOfTheHost() throws Exception {
        String text = """
                services:
                  a:
                    image: x
                    tmpfs: [/run, "/tmp:rw,size=1m,mode=01777,uid=7,exec,nr_inodes=5", /small]
                    volumes:
                      - /etc/localtime:/etc/localtime:ro
                      - {type: tmpfs, target: /small, tmpfs: {size: 4096, mode: 0700}}
                """;
        ComposeFile file = read(text, OPTIONS, DeployTarget.UNKNOWN);
        assertTrue(roles(file).getBoolean("a.node-time-zone"));
        assertEquals(Map.of("/run", "", "/tmp", "size=1048576,mode=1777,uid=7,exec", "/small", "size=4096,mode=700"),
                roles(file).getObject("a.tmpfs").unwrapped());
        assertLines(file.warnings(), "4: the tmpfs at '/small' is ignored", "4: the tmpfs option 'nr_inodes=5'");
        assertFalse(roles(read(text, OPTIONS, EARLIER_CLOUD)).hasPath("a.tmpfs"));
        assertRefused("services: {a: {image: x, volumes: ['/etc/localtime:/zone', '../files/x:/x']}}",
                "1: ../files/x is a path of the host", "1: /etc/localtime is a path of the host");
    }
}
