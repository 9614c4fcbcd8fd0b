package io.lazuli.packing.compose;

/**
 * A port on which a role serves public HTTP.
 *
 * @param port inside the container
 * @param address any name; ports with the same name share one host. {@link #MAIN} is the deployment's plain address
 * @param path the prefix of the requests that it takes there
 */
public record WebPort(String role, int port, String address, String path) {

    public static final String MAIN = "";
    public static final String ROOT = "/";

    public WebPort {
        path = path.replaceFirst("^/*+", ROOT).replaceFirst("(?<=[^/])/++$", "");
    }

    /** It has an address of its own, or with a path a part of the main one. */
    public static WebPort of(String role, int port, String path) {
        WebPort underMain = new WebPort(role, port, MAIN, path);
        return underMain.isRoot() ? new WebPort(role, port, role + ":" + port, ROOT) : underMain;
    }

    boolean isRoot() {
        return path.equals(ROOT);
    }
}
