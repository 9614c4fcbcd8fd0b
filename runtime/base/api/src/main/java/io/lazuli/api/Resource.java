package io.lazuli.api;

/**
 * What a request acts on, and the scope of a grant. Text forms: {@code cloud}, {@code project/shop}, {@code deployment/cart},
 * {@code account/photos} and {@code database/orders}.
 */
public record Resource(Kind kind, String name) {

    /** Owns all that was never given to another project. It always exists. */
    public static final String DEFAULT_PROJECT = "default";

    public static final Resource CLOUD = new Resource(Kind.CLOUD, "");

    /** The cloud contains projects, and a project contains the others. */
    public enum Kind { CLOUD, PROJECT, DEPLOYMENT, ACCOUNT, DATABASE }

    public static Resource project(String name) {
        return new Resource(Kind.PROJECT, name);
    }

    public static Resource deployment(String name) {
        return new Resource(Kind.DEPLOYMENT, name);
    }

    public static Resource account(String name) {
        return new Resource(Kind.ACCOUNT, name);
    }

    public static Resource database(String name) {
        return new Resource(Kind.DATABASE, name);
    }

    /**
     * Reads the text form.
     *
     * @throws ApiException 400 if it is none
     */
    public static Resource parse(String text) {
        int slash = text.indexOf('/');
        String name = text.substring(slash + 1);
        return switch (slash < 0 ? text : text.substring(0, slash + 1)) {
            case "cloud" -> CLOUD;
            case "project/" -> project(Name.PROJECT.checked(name));
            case "deployment/" -> deployment(Name.DEPLOYMENT.checked(name));
            case "account/" -> account(Name.ACCOUNT.checked(name));
            case "database/" -> database(Name.DATABASE.checked(name));
            default -> throw ApiException.invalid(
                    "a scope is cloud, project/NAME, deployment/NAME, account/NAME or database/NAME");
        };
    }

    /** The answer if nothing has this name. */
    public ApiException notFound() {
        return switch (kind) {
            case CLOUD -> throw new IllegalStateException("the cloud always exists");
            case PROJECT -> new ApiException(404, "ProjectNotFound", "there is no project named '" + name + "'");
            case DEPLOYMENT -> new ApiException(404, "DeploymentNotFound", "there is no deployment named '" + name + "'");
            case ACCOUNT -> new ApiException(404, "AccountNotFound", "there is no account '" + name + "'");
            case DATABASE -> new ApiException(404, "DatabaseNotFound", "there is no database '" + name + "'");
        };
    }

    @Override
    public String toString() {
        return kind == Kind.CLOUD ? "cloud" : ApiJson.word(kind) + "/" + name;
    }
}
