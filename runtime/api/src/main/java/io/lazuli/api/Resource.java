package io.lazuli.api;

/**
 * What a request acts on, and the scope of a grant. Text forms: {@code cloud}, {@code project/shop}, {@code deployment/cart}
 * and {@code account/photos}.
 */
public record Resource(Kind kind, String name) {

    /** Owns all that was never given to another project. It always exists. */
    public static final String DEFAULT_PROJECT = "default";

    public static final Resource CLOUD = new Resource(Kind.CLOUD, "");

    /** The cloud contains projects, and a project contains the others. */
    public enum Kind { CLOUD, PROJECT, DEPLOYMENT, ACCOUNT }

    public static Resource project(String name) {
        return new Resource(Kind.PROJECT, name);
    }

    public static Resource deployment(String name) {
        return new Resource(Kind.DEPLOYMENT, name);
    }

    public static Resource account(String name) {
        return new Resource(Kind.ACCOUNT, name);
    }

    @Override
    public String toString() {
        return kind == Kind.CLOUD ? "cloud" : ApiJson.word(kind) + "/" + name;
    }
}
