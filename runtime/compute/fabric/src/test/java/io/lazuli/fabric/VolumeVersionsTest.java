package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Footprint;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeShares;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Volumes in the versions of a deployment. Every event and state passes through its stored form. */
class VolumeVersionsTest {

    private static final String DATA = "web.volumes.data = on";

    private DeploymentState state = DeploymentState.absent("wiki");

    @Test
    void onlyTheVersionOfARollbackWithDataAsksForIt() throws InvalidPackageException {
        deploy(DATA);
        update(Cause.SET, DATA + ", web.health = /up", 0);
        update(Cause.ROLLBACK, DATA, 0);
        List<InstanceSpec> before = state.desiredInstances();
        update(Cause.ROLLBACK, DATA, 1);

        assertEquals(new VolumeVersion(4, 1, false), state.desiredInstances().getFirst().volumeVersion());
        assertNotEquals(before.getFirst().generation(), state.desiredInstances().getFirst().generation());
        assertEquals(before.getLast(), state.desiredInstances().getLast());
        assertEquals(0, SavedDeployments.of(state).orElseThrow().current().dataOfVersion());
        update(Cause.SET, DATA + ", work.update = stop-first", 0);
        assertEquals(new VolumeVersion(5, 0, false), state.desiredInstances().getFirst().volumeVersion());
    }

    @Test
    void dataReturnsOnlyIfEachVolumeOfThatVersionCan() throws InvalidPackageException {
        deploy(DATA);
        update(Cause.SET, DATA + ", web.instances = 2", 0);
        Volume saved = volume(0, 0)
                .append(Snapshot.of(9, Snapshot.Cause.UPDATE, new SnapshotRoot("", 0, 0), "", "").between(1, 2));
        EarlierData data = new EarlierData(state, List.of(saved, volume(1, 9)));

        assertEquals(2, data.require(1, state.roles()).size());
        assertTrue(data.ofRollback(1).getFirst().contains("restore wiki/web/0/data --snapshot 1"));
        assertTrue(data.ofUndone(2).orElseThrow().contains("restore wiki/web/0/data --snapshot 1"));
        assertRefused("wiki/web/1/data", () -> new EarlierData(state, List.of(saved, volume(1, 0))).require(1, state.roles()));
        assertRefused("has no snapshot", () -> new EarlierData(state, List.of()).require(1, state.roles()));
        assertRefused("role 'web' has none", () -> data.require(1, roles(DATA + ", web.instances = 0")));
        apply(new DeploymentRequest.SetStopped(true));
        assertRefused("is stopped", () -> new EarlierData(state, data.volumes()).require(1, state.roles()));
    }

    @Test
    void anUndoSaysWhereTheFilesOfANewVolumeAre() throws InvalidPackageException {
        deploy("web.instances = 1");
        Volume saved = volume(0, 0).append(Snapshot.of(9, Snapshot.Cause.UPDATE, new SnapshotRoot("", 0, 0), "", ""));
        assertTrue(new EarlierData(state, List.of(saved)).ofUndone(1).orElseThrow().contains("keeps its files"));
        assertTrue(new EarlierData(state, List.of(volume(0, 0))).ofUndone(1).orElseThrow().contains("on the node for a week"));
    }

    @Test
    void aRollbackKeepsVolumesSizesAndTheirJobs() throws InvalidPackageException {
        String earlier = DATA + ", tidy { kind = job, command = [sh] }";
        List<RoleSpec> now = roles(earlier + ", web.volumes.data.size = 20GB, work.volumes.a.path = b, tidy.volumes-of = work");
        assertEquals(now, checked(earlier, new KeptVolumes(now, roles(earlier), List.of()).keeping()).roles());

        List<RoleSpec> renamed = roles("web.volumes.other.path = data");
        assertEquals(Overrides.NONE, new KeptVolumes(roles(DATA), renamed, List.of()).keeping());
        assertEquals(1, VolumeAdmission.warnings(roles(DATA), renamed).size());
    }

    @Test
    void aSizeIsNotLoweredBelowWhatTheVolumeHolds() throws InvalidPackageException {
        List<Volume> full = List.of(volume(0, 0).withUsage(new Volume.Usage(2 << 20, 0, 0, "")));
        List<RoleSpec> small = roles("web.volumes.data.size = 1M");
        assertRefused("--volume web.data,size=10G", () -> VolumeAdmission.checkSizes(roles(DATA), small, full));
        VolumeAdmission.checkSizes(small, small, full);
        VolumeAdmission.checkSizes(roles(DATA), roles("web.volumes.data.size = 2M"), full);
    }

    @Test
    void nothingIsStagedBesideASingleWriter() throws InvalidPackageException {
        for (String key : List.of(DATA, "work.volumes.a = on", "web.update = stop-first")) {
            assertEquals(FormatLevel.VOLUMES, checked(key, Overrides.NONE).formatLevel());
            assertRefused("without --staged", () -> VolumeAdmission.checkStaging(roles(key), roles("")));
            assertRefused("without --staged", () -> VolumeAdmission.checkStaging(roles(""), roles(key)));
        }
        VolumeAdmission.checkStaging(roles(""), roles("work.update = stop-first"));
    }

    @Test
    void aVolumeCountsOnceForTheProjectThatHasItsDeployment() throws InvalidPackageException {
        deploy("web.volumes.data.size = 5M");
        List<Holding> moved = List.of(new Holding("wiki", new Tenancy("blue", "", false), Holding.ClaimState.DEPLOYED, 0, 0,
                false, false, List.of(), false, Footprint.volumes(state), false));
        List<Volume> stored = List.of(volume(0, 0), volume(1, 0));
        assertEquals(5 + 1, VolumeShares.totalMib("blue", stored, moved));
        assertEquals(0, VolumeShares.totalMib("default", stored, moved));
        assertEquals(2, VolumeShares.totalMib("default", stored, List.of()));
    }

    private static Volume volume(int index, long createdAtMillis) {
        return Volume.create(new UUID(0, index), new InstanceKey("wiki", "web", index), new VolumeMount("data", "data", 1 << 20),
                new Volume.Owner("default", 0, 1, 1), createdAtMillis);
    }

    private void deploy(String keys) throws InvalidPackageException {
        apply(new DeploymentRequest.Deploy("first", Samples.DIGEST, roles(keys), Overrides.NONE));
    }

    private void update(Cause cause, String keys, int dataOfVersion) throws InvalidPackageException {
        apply(new DeploymentRequest.StartUpdate("at" + state.revision(), state.revision(), cause,
                checked(keys, Overrides.NONE).spec(), Overrides.NONE, UpdatePolicy.DEFAULT, dataOfVersion));
        while (state.update().isPresent()) {
            apply(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
    }

    private void apply(DeploymentRequest request) {
        DeploymentEvent event = state.decide(request, 9, state.revision()).event().orElseThrow();
        state = state.apply(event);
        FabricDurableSerializer serializer = new FabricDurableSerializer();
        for (Object stored : List.of(event, new DeploymentSnapshot(state))) {
            assertEquals(stored, serializer.fromBinary(serializer.toBinary(stored), serializer.manifest(stored)));
        }
    }

    private static List<RoleSpec> roles(String keys) throws InvalidPackageException {
        return checked(keys, Overrides.NONE).roles();
    }

    private static DeployablePackage checked(String keys, Overrides byHand) throws InvalidPackageException {
        String text = "roles { web { kind = web, command = [sh] }, work { kind = worker, command = [sh] }, " + keys + " }";
        return DeployablePackage.of("wiki", Samples.DIGEST,
                new PackageDescription(text, Optional.empty(), false).manifest(byHand.keys()), byHand, Samples.settings());
    }

    private static void assertRefused(String cause, Executable request) {
        String message = assertThrows(FabricException.class, request).getMessage();
        assertTrue(message.contains(cause), message);
    }
}
