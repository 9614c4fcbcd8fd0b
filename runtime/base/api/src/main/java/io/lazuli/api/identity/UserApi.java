package io.lazuli.api.identity;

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
import java.util.List;

/**
 * People and their groups. The letter case of a local name does not count. A user of an outside provider is named
 * {@code PROVIDER:SUBJECT}, and such a group {@code PROVIDER:VALUE}. A user's id may stand for the name.
 */
public final class UserApi {

    public static final Endpoint<Search, Users> USERS = Endpoint.get(
            "/users", Permission.READ, Search.class, Users.class, "Lists users by name, a page at a time");
    public static final Endpoint<OfName, User> USER = Endpoint.get(
            "/users/{name}", Permission.READ, OfName.class, User.class, "Shows a user");
    public static final Endpoint<CreateUser, Invited> CREATE_USER = Endpoint.put(
            "/users/{name}", Permission.OWN, CreateUser.class, Invited.class,
            "Makes a user, with a password or a link to set one").answering(201).revealing(Reveals.SECRETS);
    public static final Endpoint<ChangeUser, User> CHANGE_USER = Endpoint.post(
            "/users/{name}", Permission.OWN, ChangeUser.class, User.class, "Changes, disables or enables a user");
    public static final Endpoint<ResetUser, Invited> RESET_USER = Endpoint.post(
            "/users/{name}/reset", Permission.OWN, ResetUser.class, Invited.class,
            "Ends a user's password and sessions, and gives a new password or a link").revealing(Reveals.SECRETS);
    public static final Endpoint<OfName, User> SIGN_OUT_USER = Endpoint.post(
            "/users/{name}/sign-out", Permission.OWN, OfName.class, User.class,
            "Ends all sessions, tokens and delegation keys of a user");
    public static final Endpoint<OfName, Empty> REMOVE_USER = Endpoint.delete(
            "/users/{name}", Permission.OWN, OfName.class, Empty.class, "Deletes a user with all grants");

    public static final Endpoint<Empty, Groups> GROUPS = Endpoint.get(
            "/groups", Permission.READ, Empty.class, Groups.class, "Lists the local groups");
    public static final Endpoint<OfName, Members> GROUP = Endpoint.get(
            "/groups/{name}", Permission.READ, OfName.class, Members.class, "Shows a group with its members");
    public static final Endpoint<CreateGroup, Group> CREATE_GROUP = Endpoint.put(
            "/groups/{name}", Permission.OWN, CreateGroup.class, Group.class, "Makes a group").answering(201);
    public static final Endpoint<OfName, Empty> REMOVE_GROUP = Endpoint.delete(
            "/groups/{name}", Permission.OWN, OfName.class, Empty.class, "Deletes a group with its grants");
    public static final Endpoint<OfMember, Group> ADD_MEMBER = Endpoint.post(
            "/groups/{name}/members", Permission.OWN, OfMember.class, Group.class, "Puts a principal into a group");
    public static final Endpoint<OfMember, Group> REMOVE_MEMBER = Endpoint.delete(
            "/groups/{name}/members", Permission.OWN, OfMember.class, Group.class, "Takes a principal out of a group");

    /** The role {@code directory-reader} admits it too. */
    public static final Endpoint<LookUp, Principals> LOOK_UP = Endpoint.get(
            "/principals", Permission.OWN, LookUp.class, Principals.class,
            "Finds users, groups and clients, for an owner of any scope or a directory-reader").on(Target.ANY);

    public static final int MAX_PAGE = 1_000;
    /** In characters. */
    public static final int MIN_PASSWORD_LENGTH = 10;
    public static final int MAX_PASSWORD_LENGTH = 256;

    /** Follows the name of a deployment in that of the group which its setup makes for its owners. */
    public static final String OWNERS_GROUP_SUFFIX = "-owners";

    private UserApi() {}

    /** Returns the description that tells the group of a deployment's owners from another group of that name. It is stored. */
    public static String ownersGroupDescription(String deployment, String project) {
        return "The owners of deployment/" + deployment + " in project/" + project;
    }

    public record OfName(@InPath String name) {}

    public record Search(
            @InQuery(value = "A part of the name, the display name or the mail address", fallback = "") String search,
            @InQuery(value = "The 'next' of the page before", fallback = "") String after,
            @InQuery(fallback = "1000") @Range(min = 1, max = MAX_PAGE) Integer limit) {}

    /** @param next empty after the last page */
    public record Users(List<User> users, String next) {}

    /**
     * @param provider {@code local}, or the name of an outside provider
     * @param state {@code active}, {@code disabled}, {@code invited} while there is no password, or {@code suspended} until the
     *     next sign-in at a provider
     * @param totp {@code off}, {@code on}, or {@code required} until the user has set it up
     * @param secondFactor absent unless the user has passkeys or recovery codes, or the policy requires a second factor
     * @param guest true for a user whom an invitation into a project has made, else left out
     */
    public record User(String name, String id, String displayName, String mail, String provider, String state, String totp,
            List<String> groups, long createdAtMillis, @Omittable SecondFactor secondFactor, @Omittable Boolean guest) {}

    /**
     * @param state {@code on} with an authenticator or a passkey, else {@code required} or {@code off}
     * @param recoveryCodes how many are unused
     */
    public record SecondFactor(String state, List<Passkey> passkeys, int recoveryCodes) {}

    /** @param host of the issuer when it was made; it works at no other */
    public record Passkey(String name, String host, long createdAtMillis) {}

    public record CreateUser(@InPath String name, @InBody(optional = true) NewUser user) {}

    /** @param password without one, the reply has a link */
    public record NewUser(String displayName, String mail, List<String> groups, boolean requireTotp, @Omittable String password) {

        @Override
        public String toString() {
            return "NewUser";
        }
    }

    /**
     * @param link works once; it is left out if a password was given
     * @param mailedTo absent unless the mail server has accepted a mail with the link
     */
    public record Invited(User user, @Omittable String link, @Omittable Long linkExpiresAtMillis, List<String> warnings,
            @Omittable String mailedTo) {

        @Override
        public String toString() {
            return "Invited[" + user + "]";
        }
    }

    public record ChangeUser(@InPath String name, @InBody UserChange change) {}

    /** What is left out stays as it is. */
    public record UserChange(@Omittable String displayName, @Omittable String mail, @Omittable Boolean disabled,
            @Omittable Boolean requireTotp) {}

    public record ResetUser(@InPath String name, @InBody(optional = true) Reset reset) {}

    /**
     * @param totp whether the authenticator, the passkeys and the recovery codes are removed too
     * @param password without one, the reply has a link
     */
    public record Reset(boolean totp, @Omittable String password) {

        @Override
        public String toString() {
            return "Reset";
        }
    }

    public record Groups(List<Group> groups) {}

    public record Group(String name, String id, String description, int memberCount, long createdAtMillis) {}

    public record Members(Group group, List<Principal> members) {}

    public record CreateGroup(@InPath String name, @InBody(optional = true) NewGroup group) {}

    public record NewGroup(String description) {}

    public record OfMember(
            @InPath String name,
            @InQuery(value = "Such as user/alice, client/ci or deployment/shop", fallback = "") String principal) {}

    public record LookUp(
            @InQuery(value = "A part of a name or mail address, or a whole id", fallback = "") String search,
            @InQuery(value = "Only user, group, client or deployment", fallback = "") String kind,
            @InQuery(value = "Only the members of this group", fallback = "") String group,
            @InQuery(value = "The 'next' of the page before", fallback = "") String after,
            @InQuery(fallback = "100") @Range(min = 1, max = MAX_PAGE) Integer limit) {}

    /** @param next empty after the last page */
    public record Principals(List<Principal> principals, String next) {}

    /**
     * @param principal its kind and name, such as {@code user/alice}
     * @param guest true for a guest, else left out
     */
    public record Principal(String principal, String id, String displayName, String mail, boolean disabled, List<String> groups,
            @Omittable Boolean guest) {}
}
