package io.lazuli.api.build;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.Permission;
import java.util.List;

/** The servers from which the builds of all projects get their libraries. */
public final class MirrorApi {

    public static final Endpoint<Empty, Mirrors> LIST = Endpoint.get(
            "/mirrors", Permission.READ, Empty.class, Mirrors.class, "Shows the package mirrors, without their credentials");
    public static final Endpoint<SetMirror, Mirrors> SET = Endpoint.put(
            "/mirrors/{kind}", Permission.OWN, SetMirror.class, Mirrors.class,
            "Sets the mirror of npm, pypi, maven, nuget, go, gems, composer or cargo");
    public static final Endpoint<Remove, Mirrors> REMOVE = Endpoint.delete(
            "/mirrors/{kind}", Permission.OWN, Remove.class, Mirrors.class, "Removes a package mirror").answering(200);

    private MirrorApi() {}

    public record Address(String url) {

        /** Without the URL, which may have a password. */
        @Override
        public String toString() {
            return "Address[]";
        }
    }

    public record SetMirror(@InPath String kind, @InBody("Its URL, which may have USER:PASSWORD@") Address body) {}

    public record Remove(@InPath String kind) {}

    /** @param credentials {@code none}, {@code stored}, or {@code missing} after the restore of a backup without secrets */
    public record Mirror(String kind, String url, String credentials) {}

    public record Mirrors(List<Mirror> mirrors) {}
}
