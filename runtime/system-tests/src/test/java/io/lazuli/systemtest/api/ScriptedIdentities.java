package io.lazuli.systemtest.api;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.lazuli.api.Routes;
import io.lazuli.api.identity.MailApi.MailSecurity;
import io.lazuli.identity.credential.Credentials;
import io.lazuli.identity.credential.Passwords;
import io.lazuli.identity.device.Developer;
import io.lazuli.identity.device.DeviceRoutes;
import io.lazuli.identity.device.DeviceRows;
import io.lazuli.identity.device.Devices;
import io.lazuli.identity.directory.DirectoryRows;
import io.lazuli.identity.directory.Fact;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.invite.InvitationRoutes;
import io.lazuli.identity.invite.Invitations;
import io.lazuli.identity.mail.Mailer;
import io.lazuli.identity.manage.ClientRoutes;
import io.lazuli.identity.manage.GroupRoutes;
import io.lazuli.identity.manage.Holders;
import io.lazuli.identity.manage.IssuerRoutes;
import io.lazuli.identity.manage.KnownSites;
import io.lazuli.identity.manage.MailRoutes;
import io.lazuli.identity.manage.Management;
import io.lazuli.identity.manage.PolicyRoutes;
import io.lazuli.identity.manage.RoleSecretRoutes;
import io.lazuli.identity.manage.UserRoutes;
import io.lazuli.identity.outside.ProviderTokens;
import io.lazuli.identity.outside.Rechecks;
import io.lazuli.identity.token.DirectoryLease;
import io.lazuli.identity.token.IssuerAddress;
import io.lazuli.identity.token.Keys;
import io.lazuli.identity.token.Workloads;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.net.client.Trust;
import io.lazuli.security.identity.RoleGrant;
import io.lazuli.service.blobs.DriveAddress;
import io.lazuli.service.identity.LivingDeployments;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.testsupport.MailServer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/** A real directory in memory. It begins with the provider {@code corp}. */
final class ScriptedIdentities {

    private static final KnownSites NO_SITES = new KnownSites(() -> CompletableFuture.completedStage(List.of()));
    private static final MailServer SMTP = assertDoesNotThrow(() -> new MailServer());

    private ScriptedIdentities() {}

    static void addTo(Routes routes, Clock clock) {
        Script untold = new Script();
        RowStore store = store(untold);
        Randoms randoms = new Randoms(new Random(1));
        Keys keys = new Keys(new DirectoryLease(new DirectoryRows(store, Keyring.NONE), clock), randoms, clock);
        // To add it by its route would ask the provider.
        keys.lease().apply(draft -> draft.put(new Fact.Provider(
                randoms.guid(), "corp", "Corp", "https://sso.example", "lazuli", "groups", List.of("openid"), false,
                List.of(), false)));
        IssuerAddress address = new IssuerAddress("https://login.example", true, randoms.guid());
        Holders holders = new Holders(keys, new Workloads(keys, address,
                untold.fake(LivingDeployments.class, Map.of("find", Optional.empty())), untold.fake(Projects.class, Map.of())));
        Management management = new Management();
        Credentials credentials = new Credentials(keys, new Tickets(store, clock), new Passwords(randoms));
        Mailer mailer = new Mailer(keys, credentials.tickets(), Trust.PUBLIC_ROOTS, "lazuli", true);
        mailRoutes(randoms, clock, address).addTo(routes);
        new UserRoutes(management, holders, credentials, address, mailer, NO_SITES).addTo(routes);
        new RoleSecretRoutes(management, new Workloads(keys, address,
                untold.fake(LivingDeployments.class, Map.of("find", Optional.of(new LivingDeployments.Deployment("shop", 1)))),
                new ScriptedAccess())).addTo(routes);
        new InvitationRoutes(management, invitations(address, clock)).addTo(routes);
        new GroupRoutes(management, holders).addTo(routes);
        new ClientRoutes(management, keys, address).addTo(routes);
        new PolicyRoutes(management, keys, address, false).addTo(routes);
        new DeviceRoutes(management, new Devices(keys, new DeviceRows(keys.lease().rows(), new Tickets(store, clock)),
                new DriveAddress("https://files.example", "")),
                new Developer(true, keys, untold.fake(Projects.class, Map.of("of", Optional.of("default")))),
                FormatLevel.at(FormatLevel.SYNC)).addTo(routes);
        // No provider is ever asked.
        Rechecks rechecks = new Rechecks(keys.lease(), new ProviderTokens(store, Keyring.NONE), null, clock);
        new IssuerRoutes(management, keys, null, rechecks, address).addTo(routes);
    }

    /** They have a directory of their own, in which they are turned on, and Bob is a guest of the project shop. */
    private static Invitations invitations(IssuerAddress address, Clock clock) {
        RowStore store = store(new Script());
        Randoms randoms = new Randoms(new Random(2));
        Keys keys = new Keys(new DirectoryLease(new DirectoryRows(store, Keyring.NONE), clock), randoms, clock);
        String id = randoms.guid();
        keys.lease().apply(draft -> List.of(new Fact.SignInPolicy(false, false, false, true), new Fact.Guest(id, "shop", ""),
                new Fact.User(id, "bob@example.org", "local", "Bob", "bob@example.org", 1),
                new Fact.Grant(id, new RoleGrant("user/bob@example.org", RoleGrant.INVITED, "project/shop", "shop", "admin", 1)))
                .forEach(draft::put));
        Tickets tickets = new Tickets(store, clock);
        return new Invitations(new Credentials(keys, tickets, new Passwords(randoms)),
                new Mailer(keys, tickets, Trust.PUBLIC_ROOTS, "lazuli", true), address, new ScriptedAccess(), null, NO_SITES);
    }

    /** They begin with a server that accepts mails. They have their own directory, so that the other routes send none. */
    private static MailRoutes mailRoutes(Randoms randoms, Clock clock, IssuerAddress address) {
        RowStore store = store(new Script());
        Keys keys = new Keys(new DirectoryLease(new DirectoryRows(store, Keyring.NONE), clock), randoms, clock);
        keys.lease().apply(draft -> draft.put(
                new Fact.MailServer("first", "127.0.0.1", SMTP.port(), MailSecurity.NONE, "", "cloud@example.org", "", false)));
        return new MailRoutes(new Management(), keys,
                new Mailer(keys, new Tickets(store(new Script()), clock), Trust.PUBLIC_ROOTS, "lazuli", true), address);
    }

    /** All partitions are one, and a scan is one page. */
    private static RowStore store(Script script) {
        NavigableMap<byte[], byte[]> rows = new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
        Script.Reply scan = given -> {
            RowRange range = (RowRange) given[1];
            return new RowPage(rows.subMap(range.fromInclusive(), range.toExclusive()).entrySet().stream()
                    .map(row -> new Row(row.getKey(), row.getValue())).toList(), false);
        };
        Script.Reply commit = given -> {
            for (RowOp op : ((RowBatch) given[0]).ops()) {
                switch (op) {
                    case RowOp.Put put -> rows.put(put.key(), put.value());
                    case RowOp.Delete delete -> rows.remove(delete.key());
                    case RowOp.DeleteRange range -> rows.subMap(range.fromInclusive(), range.toExclusive()).clear();
                }
            }
            return ReadPoint.latest();
        };
        return script.fake(RowStore.class, Map.of(
                "formatLevel", FormatLevel.at(FormatLevel.ACCOUNTS), "claim", new Claim(1, ReadPoint.latest()),
                "get", (Script.Reply) given -> Optional.ofNullable(rows.get((byte[]) given[1])), "scan", scan, "commit", commit));
    }
}
