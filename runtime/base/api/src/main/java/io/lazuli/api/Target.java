package io.lazuli.api;

import java.util.List;
import java.util.Optional;

/**
 * What an endpoint acts on, and so where its caller needs the endpoint's permission. The server finds it from the path and the
 * query, before it reads a body.
 *
 * @param parameter the name of the part of the path, else of the query, that names the resource; empty if the kind has none
 * @param creates whether the request may make the resource; a name that nobody has then counts as one of the call's project
 * @param optional whether a request that names no resource is open to any grant; otherwise it acts on the cloud
 */
public record Target(Kind kind, String parameter, boolean creates, boolean optional) {

    /** Of every endpoint that declares no other. */
    public static final Target CLOUD = new Target(Kind.CLOUD, "");
    /** A grant of any scope admits the request. So the reply is {@link Filtered}, or its handler checks, or it is nobody's. */
    public static final Target ANY = new Target(Kind.ANY, "");
    /** {@link Call#project}, else the default project. */
    public static final Target CALLS_PROJECT = new Target(Kind.CALLS_PROJECT, "");
    /** The deployment at {@code {name}}. */
    public static final Target DEPLOYMENT = new Target(Kind.DEPLOYMENT, "name");
    /** The account at {@code {account}}. */
    public static final Target ACCOUNT = new Target(Kind.ACCOUNT, "account");
    /** The database at {@code {database}}. */
    public static final Target DATABASE = new Target(Kind.DATABASE, "database");

    /** The project at {@code {project}}. */
    public static final Target PROJECT = new Target(Kind.PROJECT, "project");

    /** {@code RESOURCE} is any of them in its text form, such as {@code account/photos}. */
    public enum Kind { CLOUD, ANY, CALLS_PROJECT, PROJECT, DEPLOYMENT, ACCOUNT, DATABASE, RESOURCE }

    private Target(Kind kind, String parameter) {
        this(kind, parameter, false, false);
    }

    /** The resource whose text form the parameter has. A text that names none is the cloud's. */
    public static Target resourceIn(String parameter) {
        return new Target(Kind.RESOURCE, parameter);
    }

    /** The same, named by another parameter. */
    public Target in(String other) {
        return new Target(kind, other, creates, optional);
    }

    public Target creating() {
        return new Target(kind, parameter, true, optional);
    }

    public Target orAny() {
        return new Target(kind, parameter, creates, true);
    }

    /**
     * The resource of one request. It is empty if a grant of any scope admits the request.
     *
     * @param path the endpoint's
     * @param project {@link Call#project}
     * @throws ApiException 400 if the name breaks its rule, or is given twice
     */
    Optional<Resource> of(String path, RawRequest raw, Optional<String> project) {
        return switch (kind) {
            case CLOUD -> Optional.of(Resource.CLOUD);
            case ANY -> Optional.empty();
            case CALLS_PROJECT -> Optional.of(Resource.project(project.orElse(Resource.DEFAULT_PROJECT)));
            case PROJECT, DEPLOYMENT, ACCOUNT, DATABASE, RESOURCE -> {
                String name = path.contains("{" + parameter + "}") ? raw.pathPart(parameter) : inQuery(raw);
                if (name == null) {
                    yield optional ? Optional.empty() : Optional.of(Resource.CLOUD);
                }
                yield Optional.of(named(name));
            }
        };
    }

    private String inQuery(RawRequest raw) {
        List<String> values = raw.queryValues(parameter);
        if (values.size() > 1) {
            throw ApiException.invalid("'" + parameter + "' is given more than once");
        }
        return values.isEmpty() ? null : values.getFirst();
    }

    private Resource named(String text) {
        if (kind == Kind.RESOURCE) {
            String[] parts = text.split("/", 2);
            return parts.length == 2 ? named(parts[0], parts[1]) : Resource.CLOUD;
        }
        return named(ApiJson.word(kind), text);
    }

    private static Resource named(String kind, String name) {
        return switch (kind) {
            case "project" -> Resource.project(Name.PROJECT.checked(name));
            case "deployment" -> Resource.deployment(Name.DEPLOYMENT.checked(name));
            case "account" -> Resource.account(Name.ACCOUNT.checked(name));
            case "database" -> Resource.database(Name.DATABASE.checked(name));
            default -> Resource.CLOUD;
        };
    }
}
