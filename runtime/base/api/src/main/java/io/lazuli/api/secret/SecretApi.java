package io.lazuli.api.secret;

import io.lazuli.api.ApiException;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The secrets of the project that a request names. */
public final class SecretApi {

    /** In UTF-8. */
    public static final int MAX_VALUE_BYTES = 25 << 10;

    public static final Endpoint<Empty, Secrets> LIST = Endpoint.get(
            "/secrets", Permission.OPERATE, Empty.class, Secrets.class, "Lists the secrets of a project, without their values")
            .on(Target.CALLS_PROJECT);
    public static final Endpoint<SetValue, Stored> SET = Endpoint.put(
            "/secrets/{name}", Permission.OPERATE, SetValue.class, Stored.class,
            "Stores a new version of a secret, and updates the deployments that use it").on(Target.CALLS_PROJECT);
    public static final Endpoint<Create, Created> CREATE = Endpoint.post(
            "/secrets", Permission.OPERATE, Create.class, Created.class,
            "Stores, all at once, those of these secrets that the project lacks; the others keep their values")
            .on(Target.CALLS_PROJECT);
    public static final Endpoint<OfSecret, Empty> REMOVE = Endpoint.delete(
            "/secrets/{name}", Permission.OWN, OfSecret.class, Empty.class, "Deletes all versions of a secret that is not in use")
            .on(Target.CALLS_PROJECT);
    public static final Endpoint<OfVersion, Revealed> REVEAL = Endpoint.get(
            "/secrets/{name}/value", Permission.OWN, OfVersion.class, Revealed.class, "Shows the value of a secret")
            .revealing(Reveals.SECRETS).on(Target.CALLS_PROJECT);

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private SecretApi() {}

    /** The names of the secrets that a template generates for a deployment begin so. A restore treats them as its parts. */
    public static String prefixOfTemplate(String deployment) {
        return deployment + ".template.";
    }

    /** The same for the keys that a recipe makes for a framework. */
    public static String prefixOfRecipe(String deployment) {
        return deployment + ".recipe.";
    }

    /**
     * Returns the name. The error does not repeat it, because it may be a value that was given by mistake.
     *
     * @throws ApiException 400 if no secret can have it
     */
    public static String checkedName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new ApiException(400, "InvalidName",
                    "the name of a secret has 1 to 128 of A-Z a-z 0-9 . _ - and begins with a letter or digit");
        }
        return name;
    }

    /**
     * Returns the value.
     *
     * @throws ApiException 400 if no setting could carry it
     */
    public static String checkedValue(String value) {
        if (value.isEmpty()) {
            throw ApiException.invalid("the value of the secret is empty");
        }
        if (value.indexOf(0) >= 0 || !StandardCharsets.UTF_8.newEncoder().canEncode(value)) {
            throw ApiException.invalid("a secret is text without the character NUL; encode binary data, for example with base64");
        }
        if (value.getBytes(StandardCharsets.UTF_8).length > MAX_VALUE_BYTES) {
            throw ApiException.invalid("a secret can have at most " + MAX_VALUE_BYTES + " bytes");
        }
        return value;
    }

    public record OfSecret(@InPath String name) {}

    public record OfVersion(
            @InPath String name, @InQuery(value = "0 for the newest", fallback = "0") @Range Integer version) {}

    public record SetValue(@InPath String name, @InBody Value body) {}

    public record Value(String value) {

        @Override
        public String toString() {
            return "Value";
        }
    }

    public record Create(@InBody Values body) {}

    /** @param values by the names of their secrets */
    public record Values(Map<String, String> values) {

        @Override
        public String toString() {
            return "Values";
        }
    }

    /** @param names of the secrets that are new, sorted */
    public record Created(List<String> names) {}

    public record Revealed(String name, int version, String value) {

        @Override
        public String toString() {
            return name + "@" + version;
        }
    }

    public record Secrets(String project, List<Secret> secrets) {}

    /** @param versions those that are kept, oldest first; none after a restore without secrets */
    public record Secret(String name, List<SecretVersion> versions, List<Use> usedBy) {}

    public record SecretVersion(int version, long atMillis) {}

    /** @param version of the secret; a deployment has two uses while its update or its staged version has another one */
    public record Use(String deployment, int version) {}

    /**
     * @param changed false if the newest version had this value already
     * @param encrypted false in a cloud without a master key
     * @param needBuild the deployments whose builds get the secret, and whose packages may have its old value; absent if none
     */
    public record Stored(String project, String name, int version, boolean changed, boolean encrypted, List<Roll> rolls,
            @Omittable List<String> needBuild) {}

    /**
     * What becomes of a deployment that uses an earlier version.
     *
     * @param state {@code updating}; {@code waiting} if its update begins later; {@code held} if it has failed with this version
     *     or was rolled back from it
     * @param version of the deployment, while it is updating; else 0
     * @param reason why it is not updating
     */
    public record Roll(String deployment, String state, int version, String reason) {}
}
