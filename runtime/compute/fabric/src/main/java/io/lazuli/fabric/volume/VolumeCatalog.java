package io.lazuli.fabric.volume;

import io.lazuli.spec.instance.InstanceKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The records of all volumes. It is linearizable, and every node has it. Reads and changes block, and fail as the store does.
 * They include deleted volumes. Below the format level {@code VOLUMES} there are none, and the store is not asked.
 */
public interface VolumeCatalog {

    List<Volume> all();

    List<Volume> of(String deployment);

    List<Volume> of(InstanceKey instance);

    /**
     * Replaces the volumes of a deployment atomically, and returns the result. It throws what {@code change} throws.
     *
     * @param change free of side effects, because it is called again after a conflict
     */
    List<Volume> update(String deployment, UnaryOperator<List<Volume>> change);

    /** The same for those of one instance. */
    List<Volume> update(InstanceKey instance, UnaryOperator<List<Volume>> change);

    /** Those of a {@link Volume#unit}. */
    default List<Volume> ofUnit(InstanceKey unit) {
        return inUnit(unit, unit.isGroup() ? of(unit.deployment()) : of(unit));
    }

    /** As {@link #update(String, UnaryOperator)} for those of a {@link Volume#unit}. */
    default List<Volume> updateUnit(InstanceKey unit, UnaryOperator<List<Volume>> change) {
        UnaryOperator<List<Volume>> within = all -> {
            List<Volume> before = inUnit(unit, all);
            List<Volume> after = change.apply(before);
            return after.equals(before) ? all
                    : Stream.concat(all.stream().filter(volume -> !volume.unit().equals(unit)), after.stream()).toList();
        };
        return inUnit(unit, unit.isGroup() ? update(unit.deployment(), within) : update(unit, within));
    }

    private static List<Volume> inUnit(InstanceKey unit, List<Volume> volumes) {
        return volumes.stream().filter(volume -> volume.unit().equals(unit)).toList();
    }

    /** The same for the present record of one volume. The result is empty if there is none any more. */
    default Optional<Volume> update(Volume volume, UnaryOperator<Volume> change) {
        return update(volume.instance(), all -> all.stream().map(one -> one.id().equals(volume.id()) ? change.apply(one) : one)
                .toList()).stream().filter(one -> one.id().equals(volume.id())).findAny();
    }

    /**
     * Tells the listener of each unit whose volumes any node has changed in more than snapshots and usage. That is a hint,
     * which may be lost. Neither this method nor the listener blocks.
     *
     * @return ends the subscription
     */
    Runnable subscribe(Consumer<InstanceKey> listener);
}
