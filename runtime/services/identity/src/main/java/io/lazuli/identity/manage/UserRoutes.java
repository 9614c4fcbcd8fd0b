package io.lazuli.identity.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.Attempt;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.credential.Credentials;
import io.lazuli.identity.credential.FactorChanges;
import io.lazuli.identity.credential.Passwords;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Factors;
import io.lazuli.identity.directory.Fact.Group;
import io.lazuli.identity.directory.Fact.Passkeys;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Principals;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.SecondFactors;
import io.lazuli.identity.directory.Secret;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.mail.Mailer;
import io.lazuli.identity.token.DirectoryLease;
import io.lazuli.identity.token.IssuerAddress;
import io.lazuli.security.identity.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The routes of users. */
public record UserRoutes(Management management, Holders holders, Credentials credentials, IssuerAddress address, Mailer mailer,
        KnownSites sites) {

    public static final int MAX_LOCAL_USERS = 10_000;

    private static final long INVITATION_MILLIS = TimeUnit.DAYS.toMillis(7);
    private static final long RESET_MILLIS = TimeUnit.DAYS.toMillis(1);

    public void addTo(Routes routes) {
        management.serve(routes, UserApi.USERS, (request, call) -> list(request));
        management.serve(routes, UserApi.USER, (request, call) -> {
            Directory directory = lease().now().directory();
            return shown(directory, directory.require(User.class, request.name()));
        });
        management.serve(routes, UserApi.CREATE_USER, (request, call) -> create(request, call).mailedBy(mailer, sites, call));
        management.serve(routes, UserApi.CHANGE_USER, this::change);
        management.serve(routes, UserApi.RESET_USER, (request, call) -> reset(request, call).mailedBy(mailer, sites, call));
        management.serve(routes, UserApi.SIGN_OUT_USER, (request, call) -> lease().change(draft -> {
            User user = draft.before().require(User.class, request.name());
            renew(draft, user, draft.before().validityOf(user.id()).disabled());
            return shown(draft.before(), user);
        }));
        management.serve(routes, UserApi.REMOVE_USER, (request, call) -> lease().change(draft -> {
            draft.remove(draft.before().require(User.class, request.name()).id(), nowMillis());
            return Empty.INSTANCE;
        }));
    }

    private UserApi.Users list(UserApi.Search request) {
        Directory directory = lease().now().directory();
        Predicate<String> matches = Lookups.containing(request.search());
        List<UserApi.User> page = directory.all(User.class).filter(user -> user.name().compareTo(request.after()) > 0)
                .filter(user -> Stream.of(user.name(), user.displayName(), user.mail()).anyMatch(matches))
                .limit(request.limit() + 1L).map(user -> shown(directory, user)).toList();
        return page.size() <= request.limit() ? new UserApi.Users(page, "")
                : new UserApi.Users(page.subList(0, request.limit()), page.get(request.limit() - 1).name());
    }

    private PasswordLink create(UserApi.CreateUser request, Call call) {
        UserApi.NewUser wanted = request.user();
        User user = new User(randoms().guid(), IdentityNames.user(request.name()), Principal.LOCAL,
                IdentityNames.text("the display name", wanted.displayName()), mail(wanted.mail()), nowMillis());
        if (!wanted.groups().isEmpty()) {
            call.note("groups " + IdentityNames.cleaned(String.join(", ", wanted.groups())));
        }
        Optional<String> hash = hashOf(wanted.password(), user);
        Optional<Attempt> attempt = call.attempt();
        return lease().change(draft -> {
            Optional<User> own = draft.madeBy(attempt, User.class, user.name());
            if (own.isPresent()) {
                draft.put(SessionValidity.first(own.get().id(), attempt.orElseThrow().mark()));
                return invited(draft, own.get(), !draft.before().factorsOf(own.get().id()).password(), INVITATION_MILLIS);
            }
            if (draft.before().all(User.class).filter(any -> any.provider().equals(Principal.LOCAL)).count() >= MAX_LOCAL_USERS) {
                throw Draft.limitReached(MAX_LOCAL_USERS, "local users");
            }
            draft.create(user);
            GroupRoutes.setGroups(draft, user.id(),
                    wanted.groups().stream().map(group -> draft.before().require(Group.class, group).id()));
            draft.put(SessionValidity.first(user.id(), attempt.map(Attempt::mark).orElseGet(randoms()::number)));
            draft.put(new Factors(user.id(), hash.isPresent(), false, wanted.requireTotp()));
            hash.ifPresent(value -> draft.putSecret(Secret.PASSWORD, user.id(), value));
            return invited(draft, user, hash.isEmpty(), INVITATION_MILLIS);
        });
    }

    private PasswordLink reset(UserApi.ResetUser request, Call call) {
        User user = local(lease().now().directory().require(User.class, request.name()), "a password");
        call.note(request.reset().totp() ? "password and second factor" : "password");
        Optional<String> hash = hashOf(request.reset().password(), user);
        return lease().change(draft -> {
            draft.before().require(User.class, user.id());
            Factors factors = draft.before().factorsOf(user.id());
            credentials.replacePassword(draft, user.id(), hash.orElse(""));
            if (request.reset().totp()) {
                FactorChanges.removeAll(draft, user.id());
            }
            return invited(draft, user, hash.isEmpty(), factors.password() ? RESET_MILLIS : INVITATION_MILLIS);
        });
    }

    private PasswordLink invited(Draft draft, User user, boolean withLink, long linkMillis) {
        long endMillis = nowMillis() + linkMillis;
        String link = !withLink ? null : address.url() + Credentials.LINK_PATH + "?token="
                + Credentials.link(draft, user.id(), randoms().secret(), endMillis);
        List<String> warnings = new ArrayList<>();
        if (Urls.secure(address.url()).isEmpty()) {
            warnings.add("the issuer's address is plain HTTP, so passwords travel in clear; set lazuli.tls.identity = required");
        }
        if (draft.after().find(Passkeys.class, user.id()).isPresent()) {
            warnings.add("the user's passkeys stay; if somebody else has had the account, remove the second factor too");
        }
        if (draft.before().validityOf(user.id()).disabled()) {
            warnings.add("the user is disabled, and cannot sign in until that changes");
        }
        Directory after = draft.after();
        return new PasswordLink(new UserApi.Invited(shown(after, user), link, withLink ? endMillis : null, warnings, null), after,
                Duration.ofMillis(linkMillis), draft.before().factorsOf(user.id()).password());
    }

    private Optional<String> hashOf(String password, User user) {
        return Optional.ofNullable(password).map(given -> {
            Passwords.objection(given, user.name()).ifPresent(objection -> {
                throw ApiException.invalid(objection);
            });
            return credentials.passwords().hash(given);
        });
    }

    private UserApi.User change(UserApi.ChangeUser request, Call call) {
        UserApi.UserChange change = request.change();
        Optional.ofNullable(change.disabled()).ifPresent(disabled -> call.note(disabled ? "disabled" : "enabled"));
        Optional.ofNullable(change.requireTotp()).ifPresent(on -> call.note("second factor " + (on ? "required" : "optional")));
        return lease().change(draft -> {
            User user = holders.user(draft, IdentityNames.normal(request.name()));
            if (change.displayName() != null || change.mail() != null) {
                user = describe(draft, local(user, "a name and a mail address"), change);
            }
            Factors factors = draft.before().factorsOf(user.id());
            if (change.requireTotp() != null) {
                draft.put(new Factors(local(user, "a second factor").id(), factors.password(), factors.totp(),
                        change.requireTotp()));
            }
            boolean wasDisabled = draft.before().validityOf(user.id()).disabled();
            boolean disabled = Objects.requireNonNullElse(change.disabled(), wasDisabled);
            // Sessions that were begun without a second factor end when one is required.
            boolean lacksFactor = Boolean.TRUE.equals(change.requireTotp()) && !factors.totpRequired()
                    && !SecondFactors.of(draft.before(), user.id()).hasAny();
            if (disabled != wasDisabled || lacksFactor) {
                renew(draft, user, disabled);
            }
            return shown(draft.after(), user);
        });
    }

    /** A link that may have gone to a former address ends. */
    private static User describe(Draft draft, User user, UserApi.UserChange change) {
        String mail = mail(Objects.requireNonNullElse(change.mail(), user.mail()));
        if (!mail.equals(user.mail()) && !user.mail().isEmpty() && draft.before().mailServer().isPresent()) {
            draft.deleteSecret(Secret.LINK, user.id());
        }
        return draft.put(new User(user.id(), user.name(), user.provider(),
                IdentityNames.text("the display name", Objects.requireNonNullElse(change.displayName(), user.displayName())),
                mail, user.createdAtMillis()));
    }

    private void renew(Draft draft, User user, boolean disabled) {
        draft.put(draft.before().validityOf(user.id()).renewed(disabled, randoms().number(), nowMillis()));
    }

    private static User local(User user, String what) {
        if (!user.provider().equals(Principal.LOCAL)) {
            throw ApiException.invalid("this user gets " + what + " from the provider '" + user.provider() + "'");
        }
        return user;
    }

    private static String mail(String text) {
        String mail = IdentityNames.text("a mail address", text);
        if (!mail.isEmpty() && !mail.matches("[^\\s<>]+@[^\\s<>@]+")) {
            throw ApiException.invalid("a mail address has the form name@example.org");
        }
        return mail;
    }

    private static UserApi.User shown(Directory directory, User user) {
        Factors factors = directory.factorsOf(user.id());
        String state = directory.validityOf(user.id()).disabled() ? "disabled" : directory.isSuspended(user.id()) ? "suspended"
                : factors.password() || !user.provider().equals(Principal.LOCAL) ? "active" : "invited";
        return new UserApi.User(user.name(), user.id(), user.displayName(), user.mail(), user.provider(), state,
                factors.totp() ? "on" : factors.totpRequired() ? "required" : "off",
                new Principals(directory).of(user.id()).orElseThrow().groups(), user.createdAtMillis(),
                ShownFactors.of(directory, user).orElse(null),
                directory.isGuest(user.id()) ? Boolean.TRUE : null);
    }

    private DirectoryLease lease() {
        return holders.keys().lease();
    }

    private Randoms randoms() {
        return holders.keys().randoms();
    }

    private long nowMillis() {
        return holders.keys().clock().epochMillis();
    }
}
