package io.lazuli.identity.device;

import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.security.identity.Principal;
import java.util.List;
import java.util.stream.Stream;

/** The names that devices give as their user. That of an outside user has a colon, which HTTP Basic cannot carry. Pure. */
final class DeviceUsers {

    private static final int ID_CHARS = 8;

    private DeviceUsers() {}

    static String nameOf(User user) {
        return isLocal(user) ? user.name() : user.provider() + "-" + user.id().substring(0, ID_CHARS);
    }

    /** Several users may have one such name. The password tells them apart. Windows may put a domain before it. */
    static List<User> named(Directory directory, String typed) {
        String name = IdentityNames.normal(typed.substring(typed.lastIndexOf('\\') + 1));
        Stream<User> byId = name.length() <= ID_CHARS ? Stream.empty()
                : directory.withIdFrom(User.class, name.substring(name.length() - ID_CHARS));
        return Stream.concat(directory.named(User.class, name).stream(), byId).filter(user -> nameOf(user).equals(name))
                .distinct().toList();
    }

    static boolean isLocal(User user) {
        return user.provider().equals(Principal.LOCAL);
    }
}
