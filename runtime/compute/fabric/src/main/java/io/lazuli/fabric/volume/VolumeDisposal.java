package io.lazuli.fabric.volume;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.NameState;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Makes volumes follow the removal, the return and the move of their deployment. The methods block, and may be repeated. */
public record VolumeDisposal(VolumeCatalog catalog, Function<String, NameState> names, Clock clock) {

    public static final Duration RETENTION = Duration.ofDays(7);

    public static VolumeDisposal of(VolumeCatalog catalog, FabricService fabric, Clock clock) {
        return new VolumeDisposal(catalog, name -> Blocking.await(fabric.nameState(name)), clock);
    }

    /** It does nothing unless the removal with this revision is still under way. */
    public void dispose(String deployment, long revision, Disposal disposal) {
        long expiresAtMillis = clock.epochMillis() + RETENTION.toMillis();
        change(deployment, (name, volume) -> name.revision() != revision ? volume : switch (disposal) {
            case KEEP, REPLACE -> volume.withoutVersions().withRetention(Volume.Retention.KEPT);
            case DELETE, DELETE_ALL -> volume.withoutVersions().withRetention(new Volume.Retention(expiresAtMillis, false));
            case PURGE -> deleted(volume);
        });
    }

    /**
     * Keeps the volumes of a name that has a deployment again, deletes those that have expired, and completes a move.
     *
     * @param moved whether the name is known to have moved. Otherwise a new deployment gets no volume of another project
     */
    public void follow(String deployment, boolean moved) {
        long settledMillis = clock.settledMillis();
        change(deployment, (name, volume) -> {
            Volume.Owner owner = volume.owner();
            boolean follows = moved || name.createdAtMillis().map(at -> at == owner.deploymentCreatedAtMillis()).orElse(true);
            Volume owned = volume.withOwner(new Volume.Owner(name.project().filter(any -> follows).orElse(owner.project()),
                    owner.deploymentCreatedAtMillis(), owner.version(), owner.highestVersion()));
            long expiresAtMillis = volume.retention().expiresAtMillis();
            if (expiresAtMillis != 0 && name.createdAtMillis().isPresent()) {
                return returned(owned);
            }
            return expiresAtMillis != 0 && expiresAtMillis <= settledMillis ? deleted(owned) : owned;
        });
    }

    /** The name is read after the records. So a later deployment is either seen, or its first write fences this one. */
    private void change(String deployment, BiFunction<NameState, Volume, Volume> change) {
        catalog.update(deployment, all -> {
            if (all.stream().allMatch(Volume::isDeleted)) {
                return all;
            }
            NameState name = names.apply(deployment);
            return all.stream().map(volume -> volume.isDeleted() ? volume : change.apply(name, volume)).toList();
        });
    }

    /** The new deployment counts its versions by itself, also if a restore has given it the creation time of the former. */
    private static Volume returned(Volume volume) {
        List<Snapshot> unlabelled = volume.history().snapshots().stream().map(one -> one.between(0, 0)).toList();
        return volume.withRetention(Volume.Retention.KEPT).withHistory(volume.history().withSnapshots(unlabelled))
                .withOwner(new Volume.Owner(volume.owner().project(), volume.owner().deploymentCreatedAtMillis(), 0, 0));
    }

    /** Its record from then on, until its directories and packs are gone. */
    public static Volume deleted(Volume volume) {
        return volume.withRetention(Volume.Retention.DELETED).withHome(volume.home().released().staying())
                .withOrder(Optional.empty());
    }
}
