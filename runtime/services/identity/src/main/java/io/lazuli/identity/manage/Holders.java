package io.lazuli.identity.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact;
import io.lazuli.identity.directory.Fact.Client;
import io.lazuli.identity.directory.Fact.Group;
import io.lazuli.identity.directory.Fact.Provider;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Principals;
import io.lazuli.identity.outside.OutsideUser;
import io.lazuli.identity.token.Keys;
import io.lazuli.identity.token.Workloads;
import java.util.List;

/** Finds whom a text such as {@code user/alice} names. It blocks. */
public record Holders(Keys keys, Workloads workloads) {

    /** @param text as it is shown */
    record Holder(String id, String text) {}

    /** The kind in lower case, and the name as names are compared. */
    static String[] parts(String principal) {
        String[] parts = principal.split("/", 2);
        if (parts.length < 2 || !List.of("user", "group", "client", "deployment").contains(IdentityNames.normal(parts[0]))) {
            throw ApiException.invalid("a principal is token/NAME, user/NAME, group/NAME, client/NAME or deployment/NAME");
        }
        return new String[] {IdentityNames.normal(parts[0]), IdentityNames.normal(parts[1])};
    }

    /**
     * The draft makes the identity of a deployment, and an outside user that has not signed in yet.
     *
     * @throws ApiException 400 or 404
     */
    Holder require(Draft draft, String principal) {
        String[] parts = parts(principal);
        String name = parts[1];
        return switch (parts[0]) {
            case "user" -> of("user/", user(draft, name));
            case "client" -> of("client/", draft.before().require(Client.class, name));
            case "deployment" -> of("deployment/", workloads.living(draft, Name.DEPLOYMENT.checked(name))
                    .orElseThrow(() -> Resource.deployment(name).notFound()));
            default -> !name.contains(":") ? of("group/", draft.before().require(Group.class, name))
                    : new Holder(Principals.outsideGroupId(providerOf(draft, name), outsidePart(name)), "group/" + name);
        };
    }

    User user(Draft draft, String name) {
        if (!name.contains(":") || draft.before().named(User.class, name).isPresent()) {
            return draft.before().require(User.class, name);
        }
        OutsideUser stranger = new OutsideUser(providerOf(draft, name), outsidePart(name));
        stranger.enter(draft, keys.randoms(), keys.clock().epochMillis());
        return draft.after().require(User.class, stranger.id());
    }

    private static Provider providerOf(Draft draft, String name) {
        return draft.before().require(Provider.class, name.substring(0, name.indexOf(':')));
    }

    private static String outsidePart(String name) {
        String part = name.substring(name.indexOf(':') + 1);
        if (part.isBlank() || !IdentityNames.isText(part)) {
            throw ApiException.invalid("after the provider's name and the colon come 1 to " + IdentityNames.MAX_TEXT_LENGTH
                    + " characters, exactly as the provider sends them");
        }
        return part;
    }

    private static Holder of(String prefix, Fact.Named found) {
        return new Holder(found.id(), prefix + found.name());
    }
}
