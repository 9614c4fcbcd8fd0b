package io.lazuli.packing.image;

/** Kinds of processors, as OCI names them. */
public final class Architectures {

    private Architectures() {}

    /** @param name the property {@code os.arch}. Some tools write such names into images too */
    public static String ofJvm(String name) {
        return switch (name) {
            case "x86_64", "x86-64" -> "amd64";
            case "aarch64" -> "arm64";
            case "x86", "i386", "i686" -> "386";
            case "loongarch64" -> "loong64";
            default -> name;
        };
    }

    /** Sorts the variant first that every processor of the kind runs, and then the oldest. */
    static String variantOrder(String architecture, String variant) {
        String baseline = switch (architecture) {
            case "amd64" -> "v1";
            case "arm64" -> "v8";
            case "arm" -> "v7";
            default -> "";
        };
        return variant.equals(baseline) ? "" : variant;
    }
}
