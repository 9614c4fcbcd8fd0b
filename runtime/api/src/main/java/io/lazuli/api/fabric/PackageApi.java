package io.lazuli.api.fabric;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.Permission;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Map;

/** Role packages, which are named by their digest. The API never hands out their bytes. */
public final class PackageApi {

    public static final Endpoint<OfPackage, Stored> STORE = Endpoint.put(
            "/packages/{digest}", Permission.OPERATE, OfPackage.class, Stored.class,
            "Checks and stores the package in the body").answering(201).by(Endpoint.Transport.UPLOAD).on(Target.ANY);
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

    public record Stored(String digest) {}

    public record PackageName(String name) {}

    public record DeclaredSettings(Map<String, List<String>> roles) {}
}
