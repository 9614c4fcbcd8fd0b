package io.lazuli.api.fabric;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Map;

/** Role packages, which are named by their digest. The API never hands out their bytes. */
public final class PackageApi {

    public static final Endpoint<OfPackage, Stored> STORE = Endpoint.put(
            "/packages/{digest}", Permission.OPERATE, OfPackage.class, Stored.class,
            "Checks and stores the package in the body").answering(201).by(Endpoint.Transport.UPLOAD).on(Target.ANY);
    public static final Endpoint<Empty, Made> MAKE = Endpoint.post(
            "/packages", Permission.OPERATE, Empty.class, Made.class,
            "Stores the package in the body, or makes one of the zip or tar file of a folder")
            .answering(201).by(Endpoint.Transport.UPLOAD).on(Target.ANY);
    public static final Endpoint<OfPackage, Stored> FIND = Endpoint.get(
            "/packages/{digest}", Permission.OPERATE, OfPackage.class, Stored.class,
            "Tells whether a package is stored; if so, it stays for the grace time").on(Target.ANY);
    public static final Endpoint<OfPackage, PackageName> NAME = Endpoint.get(
            "/packages/{digest}/name", Permission.OPERATE, OfPackage.class, PackageName.class,
            "Tells the name that a package gives its deployment").on(Target.ANY);
    public static final Endpoint<OfPackage, DeclaredSettings> SETTINGS = Endpoint.get(
            "/packages/{digest}/settings", Permission.OPERATE, OfPackage.class, DeclaredSettings.class,
            "Lists the names of the settings that each role declares").on(Target.ANY);

    private PackageApi() {}

    public record OfPackage(@InPath("The SHA-256 in hexadecimal digits") String digest) {}

    /** @param warnings sentences about values that may not mean what they seem to; only after an upload, and if there are any */
    public record Stored(String digest, @Omittable List<String> warnings) {

        public Stored {
            warnings = warnings == null || warnings.isEmpty() ? null : List.copyOf(warnings);
        }

        public Stored(String digest) {
            this(digest, null);
        }
    }

    /**
     * @param digest of the package, which is that of the body only if the body is a package already
     * @param notes sentences about what was found and what was left out
     */
    public record Made(String digest, List<String> notes, List<String> warnings) {}

    public record PackageName(String name) {}

    /**
     * @param requiredByImages the {@code required-settings} of the roles that have an image; absent without such roles
     * @param routes that the package gives its images, by role or endpoint; absent if there are none
     */
    public record DeclaredSettings(Map<String, List<String>> roles, @Omittable Map<String, List<String>> requiredByImages,
            @Omittable Map<String, List<String>> routes) {}
}
