package io.lazuli.fabric.volume;

import io.lazuli.service.backup.FrozenRows;

/** Tells whether a backup's checkpoint has a volume of a deployment, which may be removed. It blocks. */
public interface FrozenVolumes {

    boolean existIn(FrozenRows rows, String deployment);
}
