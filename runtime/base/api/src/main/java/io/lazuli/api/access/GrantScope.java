package io.lazuli.api.access;

import io.lazuli.api.ApiException;
import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import java.util.Locale;

/**
 * Where a grant holds: a resource, or one thing within an account, such as {@code account/photos/container/pics}.
 *
 * @param kind {@code container}, {@code queue}, {@code table} or {@code hub}; empty for the resource as a whole
 */
public record GrantScope(Resource resource, String kind, String name) {

    public static final String CONTAINER = "container";

    public static GrantScope of(Resource resource) {
        return new GrantScope(resource, "", "");
    }

    /**
     * Reads the text form. The letter case of a table or a hub does not count.
     *
     * @throws ApiException 400 if it is none
     */
    public static GrantScope parse(String text) {
        String[] parts = text.split("/", 4);
        if (parts.length < 3 || !parts[0].equals("account")) {
            return of(Resource.parse(text));
        }
        String name = parts.length == 4 ? parts[3] : "";
        return new GrantScope(Resource.account(Name.ACCOUNT.checked(parts[1])), parts[2], switch (parts[2]) {
            case CONTAINER -> checked(name, "\\$(web|logs|root)|" + Name.QUEUE.pattern(),
                    "a container must have 3 to 63 characters: a-z, 0-9 and single hyphens, none at its start or end");
            case "queue" -> Name.QUEUE.checked(name);
            case "table" -> checked(name, "(?i)[a-z][a-z0-9]{2,62}",
                    "a table must have 3 to 63 letters and digits, with a letter at its start");
            case "hub" -> checked(name, "(?i)[a-z0-9]{3,45}|deployment-" + Name.DEPLOYMENT.pattern(),
                    "a hub must have 3 to 45 letters and digits, or be deployment-NAME");
            default -> throw ApiException.invalid(
                    "a scope within an account goes on with /container/NAME, /queue/NAME, /table/NAME or /hub/NAME");
        });
    }

    private static String checked(String name, String pattern, String rule) {
        if (!name.matches(pattern)) {
            throw new ApiException(400, "InvalidName", "the name of " + rule);
        }
        return name.toLowerCase(Locale.ROOT);
    }

    public boolean isWhole() {
        return kind.isEmpty();
    }

    /** Whether the other is this one, or a thing within this account. */
    public boolean includes(GrantScope other) {
        return equals(other) || isWhole() && resource.equals(other.resource);
    }

    @Override
    public String toString() {
        return isWhole() ? resource.toString() : resource + "/" + kind + "/" + name;
    }
}
