package io.lazuli.storage.partition.table;

import io.lazuli.storage.partition.range.RangeRows;

/**
 * An entity as it is stored.
 *
 * @param timestampTicks when it was last changed, strictly increasing over the life of an entity: its version
 * @param properties encoded by {@link EntityProperties}; not to be changed
 */
public record StoredEntity(EntityKey key, long timestampTicks, byte[] properties) {

    /**
     * @param row the value of the entity's row
     * @throws IllegalArgumentException if it is of another version
     */
    public static StoredEntity of(EntityKey key, byte[] row) {
        return new StoredEntity(key, RangeRows.ticks(row), RangeRows.properties(row));
    }
}
