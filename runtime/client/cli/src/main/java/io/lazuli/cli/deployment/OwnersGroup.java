package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.Optional;

/**
 * The group whose members own an application, as it was before the command changed anything. Its description tells it from a
 * group of somebody else with the same name.
 *
 * @param named the first owner that the command line names
 */
record OwnersGroup(String name, String description, String defaultOwner, Optional<String> named,
        Optional<UserApi.Members> found) {

    private static final String OF_USER = "user/";

    static OwnersGroup read(AdminClient cloud, String deployment, String project, Optional<String> named, boolean maySee) {
        String name = deployment + UserApi.OWNERS_GROUP_SUFFIX;
        return new OwnersGroup(name, UserApi.ownersGroupDescription(deployment, project), project + "-owner", named,
                maySee ? Lookup.find(cloud, UserApi.GROUP, new UserApi.OfName(name)) : Optional.empty());
    }

    List<String> members() {
        return found.stream().flatMap(group -> group.members().stream()).map(UserApi.Principal::principal).toList();
    }

    /** Who has yet to join. Only a name on the command line adds to a group that has members. */
    Optional<String> newcomer() {
        return named.isPresent() ? named.filter(user -> !members().contains(OF_USER + user))
                : Optional.of(defaultOwner).filter(any -> members().isEmpty());
    }

    /**
     * @param projectCreatedAtMillis an older group was made for an earlier project of that name
     * @throws CliException if somebody would become an owner only because of a name
     */
    void refuseAccidents(AdminClient cloud, long projectCreatedAtMillis) {
        boolean adopted = named.isPresent() && newcomer().isEmpty();
        if (!adopted && found.map(UserApi.Members::group).filter(group -> group.createdAtMillis() < projectCreatedAtMillis
                || !group.description().equals(description)).isPresent()) {
            throw new CliException("the group " + name + " was not made for this deployment, and its members would own it; "
                    + "choose another --name, remove the group, or name one of its members with --owner to use it");
        }
        if (named.isEmpty() && newcomer().isPresent() && user(cloud, defaultOwner).isPresent()) {
            throw new CliException("there is a user " + defaultOwner + " already; '--owner " + defaultOwner
                    + "' makes that user the owner, and --owner with a new name invites somebody else");
        }
    }

    /** Returns the invitation if the user is new. A new user joins in the same step in which it is made. */
    Optional<UserApi.Invited> admit(AdminClient cloud, String user) {
        if (named.isPresent() && (user.contains(":") || user(cloud, user).isPresent())) {
            patiently(() -> cloud.call(UserApi.ADD_MEMBER, new UserApi.OfMember(name, OF_USER + user)));
            return Optional.empty();
        }
        return Optional.of(cloud.callPatiently(UserApi.CREATE_USER,
                new UserApi.CreateUser(user, new UserApi.NewUser("", "", List.of(name), false, null))));
    }

    /** One of the members, if none of them has a password yet. */
    Optional<String> stillInvited(AdminClient cloud) {
        List<String> users = members().stream().filter(member -> member.startsWith(OF_USER))
                .map(member -> member.substring(OF_USER.length())).toList();
        return users.stream().allMatch(user -> isInvited(cloud, user)) ? users.stream().findFirst() : Optional.empty();
    }

    static boolean isInvited(AdminClient cloud, String user) {
        return user(cloud, user).filter(found -> found.state().equals("invited")).isPresent();
    }

    /** What a person would type instead. */
    List<String> commands() {
        return List.of("lazuli group create " + name + " --description '" + description + "'",
                named.map(user -> "lazuli group add " + name + " " + user
                        + "    # after 'lazuli user create', if the user is new")
                        .orElse("lazuli user create " + defaultOwner + " --group " + name));
    }

    private static Optional<UserApi.User> user(AdminClient cloud, String name) {
        return Lookup.find(cloud, UserApi.USER, new UserApi.OfName(name));
    }
}
