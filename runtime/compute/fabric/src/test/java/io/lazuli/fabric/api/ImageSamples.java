package io.lazuli.fabric.api;

import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Roles with the images {@code a} to {@code f}. Only {@code c} is for arm64, and only the last three declare volumes. */
public final class ImageSamples {

    public static final ImageSupport ABLE = new ImageSupport("amd64", "", "");
    public static final ImageSupport ARM = new ImageSupport("arm64", "", "");
    public static final ImageSupport WITHOUT_RUNC = new ImageSupport("amd64", "install runc", "");
    public static final ImageSupport WITHOUT_IDS = new ImageSupport("amd64", "", "install uidmap");

    private static final ImageLock LOCK = new ImageLock(Map.of("a", entry("a", "amd64"), "b", entry("b", "amd64"),
            "c", entry("c", "arm64"), "d", entry("d", "amd64", "/db/data"), "e", entry("e", "amd64", "/db"),
            "f", entry("f", "amd64", "/db", "/db/data")));

    private ImageSamples() {}

    /** @param conf what is within {@code roles} */
    public static RoleSpec[] roles(String conf) {
        return roles(conf, Map.of());
    }

    public static RoleSpec[] roles(String conf, Map<String, Map<String, String>> keys) {
        try {
            return description(conf).manifest(keys)
                    .roles().stream().map(role -> new RoleSpec(role.name(), role.kind(), "", role.isolation(), role.memoryMib(),
                            role.stopTimeoutMillis(), role.settings(), role.instances(), role.options()))
                    .toArray(RoleSpec[]::new);
        } catch (InvalidPackageException e) {
            throw new AssertionError(e);
        }
    }

    public static PackageDescription description(String conf) {
        return new PackageDescription(LOCK.addedTo("roles {\n" + conf + "\n}"), Optional.empty(), false);
    }

    private static ImageLock.Entry entry(String digit, String architecture, String... volumes) {
        String digest = "sha256:" + digit.repeat(64);
        return new ImageLock.Entry(digest, Map.of(architecture, digest), List.of(volumes), List.of());
    }
}
