package io.lazuli.identity.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.Attempt;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.identity.credential.StoredDigest;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Client;
import io.lazuli.identity.directory.Fact.Group;
import io.lazuli.identity.directory.Fact.Provider;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Secret;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.token.Claims;
import io.lazuli.identity.token.DirectoryLease;
import io.lazuli.identity.token.IssuerAddress;
import io.lazuli.identity.token.Keys;
import io.lazuli.security.identity.Audiences;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The routes of clients. */
public record ClientRoutes(Management management, Keys keys, IssuerAddress address) {

    private static final int MAX_LISTED = 16;
    private static final long MAX_KEEP_SECONDS = TimeUnit.DAYS.toSeconds(30);
    private static final String SECRET_PREFIX = "lazuli~";
    /** Native applications have schemes of their own. A browser would run or read these. */
    private static final Set<String> NO_APPLICATION = Set.of("http", "https", "javascript", "data", "file", "blob", "ftp");

    public void addTo(Routes routes) {
        DirectoryLease lease = keys.lease();
        management.serve(routes, IssuerApi.CLIENTS, (request, call) -> {
            Directory directory = lease.now().directory();
            return new IssuerApi.Clients(directory.all(Client.class).map(client -> shown(directory, client)).toList());
        });
        management.serve(routes, IssuerApi.CREATE_CLIENT, (request, call) -> create(request, call.attempt()));
        management.serve(routes, IssuerApi.CHANGE_CLIENT, this::change);
        management.serve(routes, IssuerApi.ROLL_SECRET, (request, call) -> roll(request));
        management.serve(routes, IssuerApi.REMOVE_CLIENT, (request, call) -> lease.change(draft -> {
            draft.remove(draft.before().require(Client.class, request.name()).id(), keys.clock().epochMillis());
            return Empty.INSTANCE;
        }));
    }

    private IssuerApi.ClientSecret create(IssuerApi.CreateClient request, Optional<Attempt> attempt) {
        IssuerApi.NewClient wanted = request.client();
        String name = IdentityNames.label("a client", request.name());
        if (name.equals(IssuerApi.COMMAND_LINE_CLIENT)) {
            throw new ApiException(409, "ClientExists", "the name '" + name + "' is that of the command line");
        }
        if (!List.of("", "confidential", "public").contains(wanted.type())) {
            throw ApiException.invalid("the type of a client is confidential or public");
        }
        Client client = new Client(keys.randoms().guid(), name, !wanted.type().equals("public"),
                redirectUris(wanted.redirectUris()), resources(wanted.resources()), keys.clock().epochMillis(),
                allowedGroups(Objects.requireNonNullElse(wanted.allowedGroups(), List.of()), keys.lease().now().directory()));
        return keys.lease().change(draft -> {
            Client made = draft.madeBy(attempt, Client.class, name).orElseGet(() -> draft.create(client));
            draft.put(SessionValidity.first(made.id(), attempt.map(Attempt::mark).orElseGet(keys.randoms()::number)));
            return withNewSecret(draft, made, List.of());
        });
    }

    private IssuerApi.ClientSecret roll(IssuerApi.RollSecret request) {
        long keepSeconds = request.roll().keepSeconds();
        if (keepSeconds < 0 || keepSeconds > MAX_KEEP_SECONDS) {
            throw ApiException.invalid("the former secret can be kept for 30 days at most");
        }
        long endMillis = keys.clock().epochMillis() + TimeUnit.SECONDS.toMillis(keepSeconds);
        return keys.lease().change(draft -> {
            Client client = draft.before().require(Client.class, request.name());
            if (!client.confidential()) {
                throw ApiException.invalid("a public client has no secret");
            }
            if (keepSeconds == 0) {
                renew(draft, client, draft.before().validityOf(client.id()).disabled());
            }
            return withNewSecret(draft, client, StoredDigest.read(keys.lease().rows().secret(Secret.CLIENT, client.id())).stream()
                    .limit(keepSeconds == 0 ? 0 : 1).map(former -> new StoredDigest(former.digest(), endMillis)).toList());
        });
    }

    private IssuerApi.ClientSecret withNewSecret(Draft draft, Client client, List<StoredDigest> kept) {
        String secret = client.confidential() ? SECRET_PREFIX + keys.randoms().secret() : null;
        if (secret != null) {
            draft.putSecret(Secret.CLIENT, client.id(), StoredDigest.write(
                    Stream.concat(Stream.of(StoredDigest.of(secret, Long.MAX_VALUE)), kept.stream()).toList()));
        }
        return new IssuerApi.ClientSecret(shown(draft.after(), client), secret, address.shown());
    }

    private IssuerApi.Client change(IssuerApi.ChangeClient request, Call call) {
        IssuerApi.ClientChange change = request.change();
        Optional.ofNullable(change.disabled()).ifPresent(disabled -> call.note(disabled ? "disabled" : "enabled"));
        return keys.lease().change(draft -> {
            Client old = draft.before().require(Client.class, request.name());
            Client client = draft.put(new Client(old.id(), old.name(), old.confidential(),
                    redirectUris(Objects.requireNonNullElse(change.redirectUris(), old.redirectUris())),
                    resources(Objects.requireNonNullElse(change.resources(), old.resources())), old.createdAtMillis(),
                    change.allowedGroups() == null ? old.allowedGroups()
                            : allowedGroups(change.allowedGroups(), draft.before())));
            if (change.disabled() != null && change.disabled() != draft.before().validityOf(client.id()).disabled()) {
                renew(draft, client, change.disabled());
            }
            return shown(draft.after(), client);
        });
    }

    private void renew(Draft draft, Client client, boolean disabled) {
        draft.put(draft.before().validityOf(client.id()).renewed(disabled, keys.randoms().number(), keys.clock().epochMillis()));
    }

    /** A name that is mistyped would shut everybody out, so local groups and providers must exist. */
    private List<String> allowedGroups(List<String> texts, Directory directory) {
        if (!texts.isEmpty()) {
            keys.lease().rows().requireIsolation("the limit of a client to groups");
        }
        return checked(texts, "allowed groups", "a group is a local name, or PROVIDER:VALUE",
                text -> IdentityNames.isText(text) && !text.isEmpty() && !text.endsWith(":")).stream()
                        .map(text -> text.split(":", 2))
                .map(parts -> parts.length == 1 ? directory.require(Group.class, parts[0]).name()
                        : directory.require(Provider.class, parts[0]).name() + ":" + parts[1]).distinct().toList();
    }

    private static List<String> redirectUris(List<String> texts) {
        return checked(texts, "redirect URIs", "a redirect URI is HTTPS, HTTP on loopback, or has a scheme of an application's"
                + " own. It is ASCII, and has no fragment and no wildcard", text -> !text.contains("*")
                && (Urls.secure(text).isPresent() || Urls.parse(text)
                        .filter(url -> !NO_APPLICATION.contains(url.getScheme().toLowerCase(Locale.ROOT))).isPresent()));
    }

    private static List<String> resources(List<String> texts) {
        return checked(texts, "resources", "a resource is an audience such as " + Audiences.STORAGE + " or api://shop",
                text -> text.matches("[!#-\\[\\]-~]{1,256}")).stream()
                .map(text -> Claims.audience(text.replaceFirst("/\\.default$", ""))).distinct().toList();
    }

    private static List<String> checked(List<String> texts, String what, String rule, Predicate<String> keepsRule) {
        if (texts.size() > MAX_LISTED) {
            throw ApiException.invalid("a client has at most " + MAX_LISTED + " " + what);
        }
        return texts.stream().map(text -> Optional.ofNullable(text).map(String::strip).filter(keepsRule)
                .orElseThrow(() -> ApiException.invalid(rule))).distinct().toList();
    }

    private static IssuerApi.Client shown(Directory directory, Client client) {
        return new IssuerApi.Client(client.name(), client.id(), client.confidential() ? "confidential" : "public",
                directory.validityOf(client.id()).disabled() ? "disabled" : "active", client.redirectUris(), client.resources(),
                directory.groupsOf(client.id()).stream().map(Group::name).sorted().toList(), client.createdAtMillis(),
                client.allowedGroups().isEmpty() ? null : client.allowedGroups());
    }
}
