package io.lazuli.fabric.controller;

import io.lazuli.fabric.volume.VolumeCatalog;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * How the controller reaches the records of volumes.
 *
 * @param catalog empty in a cloud without the service
 */
public record VolumeRecords(Optional<VolumeCatalog> catalog, Executor blocking) {

    public static final VolumeRecords NONE = new VolumeRecords(Optional.empty(), Runnable::run);
}
