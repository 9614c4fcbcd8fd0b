package io.lazuli.packing.image;

/** The names that images have for kinds of processors. */
public final class Architectures {

    public static final String OF_THIS_MACHINE = switch (System.getProperty("os.arch")) {
        case "x86_64" -> "amd64";
        case "aarch64" -> "arm64";
        case String same -> same;
    };

    private Architectures() {}
}
