package io.lazuli.entity;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** {@code deployment/role/number}: a part of an entity role's keys, or the instance of an actor role with that index. */
record ShardId(String deployment, String role, int number) {

    /** With the hash, part of the stored format. */
    static final int PER_ROLE = 32;

    static ShardId ofKey(String deployment, String role, String key) {
        CRC32C hash = new CRC32C();
        hash.update(key.getBytes(StandardCharsets.UTF_8));
        return new ShardId(deployment, role, (int) (hash.getValue() % PER_ROLE));
    }

    static Stream<ShardId> all(String deployment, String role) {
        return IntStream.range(0, PER_ROLE).mapToObj(number -> new ShardId(deployment, role, number));
    }

    static ShardId parse(String text) {
        InstanceKey parts = InstanceKey.parse(text);
        return new ShardId(parts.deployment(), parts.role(), parts.index());
    }

    String roleName() {
        return deployment + "/" + role;
    }

    /** By which the store finds it within its deployment. Part of the stored format. */
    String storedName() {
        return role + "/" + number;
    }

    /** Chooses the Raft group of a new shard. Each role begins with another one. */
    int position() {
        return roleName().hashCode() + number;
    }

    boolean canRunIn(InstanceKey instance, RoleKind kind) {
        return instance.deployment().equals(deployment) && instance.role().equals(role)
                && (kind == RoleKind.ENTITY ? number < PER_ROLE : number == instance.index());
    }

    @Override
    public String toString() {
        return roleName() + "/" + number;
    }
}
