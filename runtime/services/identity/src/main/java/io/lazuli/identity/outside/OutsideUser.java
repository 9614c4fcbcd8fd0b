package io.lazuli.identity.outside;

import com.nimbusds.jwt.JWTClaimsSet;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Asserted;
import io.lazuli.identity.directory.Fact.Provider;
import io.lazuli.identity.directory.Fact.Removed;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Principals;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.token.Session;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Principal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a provider's token says of somebody.
 *
 * @param mailVerified empty if the provider does not say
 * @param groups the values of its groups claim, sorted
 */
public record OutsideUser(Provider provider, String subject, String displayName, String mail,
        Optional<Boolean> mailVerified, List<String> groups) {

    /** Entra sends no more either. */
    static final int MAX_GROUPS = 200;
    /** Of all providers together. Local users have as many places of their own. */
    public static final int MAX_STORED = 10_000;
    /** Groups that have not changed are stored again after so long. */
    private static final long RENEW_MILLIS = TimeUnit.HOURS.toMillis(1);
    /** Groups count for so long after they were stored. That outlasts the session which has brought them. */
    public static final long GROUPS_MILLIS = Session.LIFETIME_MILLIS + RENEW_MILLIS;

    /** Of whom only the subject is known. */
    public OutsideUser(Provider provider, String subject) {
        this(provider, subject, "", "", Optional.empty(), List.of());
    }

    /** @throws IdentityException if the token names no usable subject */
    static OutsideUser of(Provider provider, JWTClaimsSet claims) {
        String subject = claims.getSubject();
        if (subject == null || subject.isBlank() || !IdentityNames.isText(subject)) {
            throw IdentityException.refused("the provider's token names no subject");
        }
        String name = Stream.of("name", "preferred_username").map(claims::getClaim).filter(String.class::isInstance)
                .map(String.class::cast).findFirst().orElse("");
        String given = claims.getClaim("email") instanceof String text ? text : "";
        String mail = IdentityNames.cleaned(given);
        // Cognito sends the mark as a text. An address that was cut or cleaned is not the one that was verified.
        Optional<Boolean> verified = Optional.ofNullable(claims.getClaim("email_verified")).filter(any -> !mail.isEmpty())
                .map(mark -> mark.toString().equalsIgnoreCase("true") && mail.equals(given));
        return new OutsideUser(
                provider, subject, IdentityNames.cleaned(name), mail, verified, groups(provider, claims.getClaims()));
    }

    /** Takes from the other what this lacks. A mark goes with its address, and one that is false wins. */
    OutsideUser completedBy(OutsideUser other) {
        String address = mail.isEmpty() ? other.mail : mail;
        Optional<Boolean> verified = Stream.of(this, other).filter(source -> source.mail.equals(address))
                .flatMap(source -> source.mailVerified.stream()).reduce(Boolean::logicalAnd);
        return new OutsideUser(provider, subject, displayName.isEmpty() ? other.displayName : displayName, address, verified,
                groups.isEmpty() ? other.groups : groups);
    }

    /** With the name and the address of the last sign-in, where it has none itself. */
    OutsideUser completedBy(Directory directory) {
        return directory.find(User.class, id()).map(stored -> completedBy(new OutsideUser(provider, subject, stored.displayName(),
                stored.mail(), Optional.ofNullable(stored.mailVerified()), List.of()))).orElse(this);
    }

    /** With {@link #MAX_GROUPS} at most. Those that are in use come first. */
    OutsideUser withFewerGroups(Predicate<String> isInUse) {
        Map<Boolean, List<String>> byUse = groups.stream().collect(Collectors.partitioningBy(isInUse));
        return new OutsideUser(provider, subject, displayName, mail, mailVerified,
                Stream.concat(byUse.get(true).stream(), byUse.get(false).stream()).limit(MAX_GROUPS).sorted().toList());
    }

    /** A claim's own name may have dots, as a URL has. */
    private static List<String> groups(Provider provider, Map<String, Object> claims) {
        Object found = claims.get(provider.groupsClaim());
        if (found == null) {
            found = claims;
            for (String step : provider.groupsClaim().split("\\.", -1)) {
                found = found instanceof Map<?, ?> object ? object.get(step) : null;
            }
        }
        Stream<?> values = found instanceof List<?> list ? list.stream() : Stream.ofNullable(found);
        return values.filter(String.class::isInstance).map(String.class::cast)
                .filter(group -> !group.isBlank() && IdentityNames.isText(group)).distinct().sorted().toList();
    }

    public String id() {
        return Principals.outsideUserId(provider, subject);
    }

    User asUser(long createdAtMillis) {
        return new User(id(), provider.name() + ":" + subject, provider.name(), displayName, mail, createdAtMillis,
                mailVerified.orElse(null));
    }

    /** Makes or updates the user. The groups that are stored stay, and keep their age. */
    SessionValidity storeWithoutGroups(Draft draft, Randoms randoms, long nowMillis) {
        SessionValidity validity = enter(draft, randoms, nowMillis);
        draft.put(asUser(draft.before().find(User.class, id()).map(User::createdAtMillis).orElse(nowMillis)));
        return validity;
    }

    /** Makes or updates the user, with its groups. */
    public SessionValidity store(Draft draft, Randoms randoms, long nowMillis) {
        SessionValidity validity = storeWithoutGroups(draft, randoms, nowMillis);
        draft.put(draft.before().find(Asserted.class, id())
                .filter(known -> known.groups().equals(groups) && Math.abs(nowMillis - known.atMillis()) < RENEW_MILLIS)
                .orElseGet(() -> new Asserted(id(), groups, nowMillis)));
        return validity;
    }

    /** For a token of the provider, which may be old and may lack claims. It replaces nothing that is newer. */
    void remember(Draft draft, Randoms randoms, long nowMillis, long issuedAtMillis) {
        enter(draft, randoms, nowMillis);
        if (!groups.isEmpty() && draft.before().find(Asserted.class, id())
                .filter(known -> known.atMillis() >= issuedAtMillis).isEmpty()) {
            draft.put(new Asserted(id(), groups, Math.min(nowMillis, issuedAtMillis)));
        }
    }

    /** It is 0 unless the user was removed and has not come back. */
    long removedAtMillis(Directory directory) {
        return directory.find(Removed.class, id()).map(Removed::atMillis).orElse(0L);
    }

    /** Makes the user unless it exists. In a full directory it takes the place of one that nothing refers to. */
    public SessionValidity enter(Draft draft, Randoms randoms, long nowMillis) {
        Directory directory = draft.before();
        if (directory.find(Provider.class, provider.id()).isEmpty()) {
            throw IdentityException.refused("the provider '" + provider.name() + "' was removed");
        }
        if (directory.find(User.class, id()).isPresent()) {
            return directory.validityOf(id());
        }
        List<User> outside = directory.all(User.class).filter(user -> !user.provider().equals(Principal.LOCAL)).toList();
        if (outside.size() >= MAX_STORED) {
            draft.deleteAll(outside.stream().filter(user -> isDispensable(directory, user.id()))
                    .min(Comparator.comparingLong(
                            user -> directory.find(Asserted.class, user.id()).map(Asserted::atMillis).orElse(0L)))
                    .orElseThrow(() -> Draft.limitReached(MAX_STORED, "users of outside providers")).id());
        }
        draft.put(asUser(nowMillis));
        draft.delete(Removed.class, id());
        return draft.put(SessionValidity.first(id(), 0).renewed(false, randoms.number(), removedAtMillis(directory)));
    }

    private static boolean isDispensable(Directory directory, String id) {
        return !directory.validityOf(id).disabled() && directory.groupsOf(id).isEmpty()
                && directory.grantsOf(id).findAny().isEmpty();
    }
}
