package io.lazuli.volume.keeper;

import static io.lazuli.volume.keeper.KeeperCloud.version;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.volume.keeper.SnapshotEndpoint.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class SnapshotsForBackupsTest {

    @AutoClose
    private KeeperCloud cloud;
    private KeeperCloud.Node holder;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cloud = new KeeperCloud(directory);
        holder = cloud.node("first");
        holder.run(version(1));
        holder.program.write("one");
    }

    @Test
    void aChangeIsStoredAtOnceInASnapshotThatExpires() throws Exception {
        holder.program.pauseTime = Duration.ofSeconds(4);
        assertConfirms("one");
        holder.program.write("two");
        assertConfirms("two");
        assertEquals(Snapshot.Cause.PERIODIC, cloud.volume().newest().orElseThrow().cause());
    }

    @Test
    void anUnchangedVolumeIsConfirmedWithoutAPauseOrAWriteAlsoInAFullCloud() throws Exception {
        assertConfirms("one");
        int pauses = holder.program.pauses;
        int commits = cloud.store.commits().size();
        cloud.storageWorks = false;

        assertConfirms("one");

        assertEquals(pauses, holder.program.pauses);
        assertEquals(commits, cloud.store.commits().size());
    }

    @Test
    void aFailureIsNamedUntilItsCauseIsGone() throws Exception {
        holder.program.pauseTime = Duration.ofSeconds(4);
        assertConfirms("one");
        holder.program.write("two");
        cloud.storageWorks = false;
        Reply failed = Reply.failed("its snapshot has failed on first: the storage is full");
        assertEquals(failed, holder.storeChanges().orElseThrow());
        assertEquals(failed, holder.storeChanges().orElseThrow());

        cloud.storageWorks = true;
        assertConfirms("two");
    }

    @Test
    void writesFromBeforeACrashAreStored() throws Exception {
        holder.crash();
        assertConfirms("one");
    }

    @Test
    void aFormerHolderConfirmsNothing() throws Exception {
        cloud.changeHome(VolumeHome::released);
        assertEquals(List.of(), holder.storeChanges().orElseThrow().storedTokens());
    }

    private void assertConfirms(String text) throws Exception {
        assertEquals(new Reply(List.of(cloud.volume().home().token()), ""), holder.storeChanges().orElseThrow());
        assertEquals(text, cloud.textOf(cloud.volume().newest().orElseThrow()));
    }
}
