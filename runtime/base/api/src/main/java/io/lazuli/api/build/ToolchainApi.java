package io.lazuli.api.build;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.Permission;
import java.util.List;

/** The images in which the builds of all projects run, by language and version. */
public final class ToolchainApi {

    public static final Endpoint<Empty, Toolchains> LIST = Endpoint.get(
            "/toolchains", Permission.READ, Empty.class, Toolchains.class, "Shows the toolchains of images and of nodes");
    public static final Endpoint<Add, Images> ADD = Endpoint.put(
            "/toolchains/{language}/{version}", Permission.OWN, Add.class, Images.class,
            "Names the image for a language and version, or replaces it");
    public static final Endpoint<Remove, Images> REMOVE = Endpoint.delete(
            "/toolchains/{language}/{version}", Permission.OWN, Remove.class, Images.class, "Takes an image off the list")
            .answering(200);
    public static final Endpoint<Empty, Official> ALLOW_OFFICIAL = Endpoint.put(
            "/toolchains/official", Permission.OWN, Empty.class, Official.class,
            "Lets builds use the official image of a language where no other toolchain fits");
    public static final Endpoint<Empty, Official> FORBID_OFFICIAL = Endpoint.delete(
            "/toolchains/official", Permission.OWN, Empty.class, Official.class, "Ends the use of official images")
            .answering(200);

    private ToolchainApi() {}

    public record Reference(String image) {}

    public record Add(@InPath String language, @InPath String version, @InBody("The image, such as node:22") Reference body) {}

    public record Remove(@InPath String language, @InPath String version) {}

    /** @param version the first numbers of the version that the image has, such as {@code 22} or {@code 3.12} */
    public record InImage(String language, String version, String image) {}

    public record OnNode(String node, String language, List<String> versions) {}

    /** @param images by language, the highest version first */
    public record Images(List<InImage> images) {}

    /** @param official whether builds may use official images */
    public record Official(boolean official) {}

    /**
     * @param nodes of the compute nodes that have answered
     * @param official whether builds may use official images
     */
    public record Toolchains(List<InImage> images, List<OnNode> nodes, boolean official) {}
}
