package io.lazuli.admin.tokens;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.projects.Project;
import io.lazuli.testsupport.TestSeed;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules of tokens and grants, without a server. */
class AccessTableTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final Scope SHOP = Scope.ofProject("shop");
    private static final Scope DOCS = Scope.ofProject("docs");
    private static final Scope CART = Scope.of(Resource.deployment("cart"), "shop");

    private AccessTable table = AccessTable.EMPTY;
    private String cloud = "first";
    private long ids;

    @Test
    void aGrantHoldsWithinItsScopeAndOnlyWhileTheResourceIsInItsProject() {
        Caller ofCart = create(Caller.ADMIN, "cart", CART, Role.OPERATOR);
        assertTrue(ofCart.may(Permission.OPERATE, Resource.deployment("cart"), "shop"));
        assertFalse(ofCart.may(Permission.OWN, Resource.deployment("cart"), "shop"));
        assertFalse(ofCart.may(Permission.READ, Resource.deployment("cart"), "docs"));
        assertFalse(ofCart.may(Permission.READ, Resource.account("cart"), "shop"));
        assertFalse(ofCart.mayInProject(Permission.READ, "shop"));
        Caller ofShop = create(Caller.ADMIN, "shop", SHOP, Role.OWNER);
        assertTrue(ofShop.may(Permission.OWN, Resource.account("any"), "shop"));
        assertFalse(ofShop.may(Permission.READ, Resource.deployment("shop"), ""));
        assertFalse(ofShop.mayInCloud(Permission.READ));
    }

    @Test
    void anOwnerActsOnlyWithinItsScope() {
        Caller owner = create(Caller.ADMIN, "owner", SHOP, Role.OWNER);
        create(Caller.ADMIN, "other", DOCS, Role.OWNER);
        create(owner, "ci", CART, Role.OPERATOR);
        assertEquals(List.of("ci", "owner"), as(owner).tokens().stream().map(StoredToken::name).toList());
        assertRefused(403, () -> create(owner, "wide", Scope.CLOUD, Role.READER));
        assertRefused(403, () -> as(owner).grant("token/ci", Role.READER, DOCS));
        assertRefused(403, () -> as(owner).grant("token/other", Role.READER, SHOP));
        assertRefused(403, () -> as(owner).revoke("other"));
        assertRefused(403, () -> as(owner).grantOn("token/other", Resource.project("docs")));
        assertRefused(409, () -> create(owner, "other", SHOP, Role.READER));
        table = as(Caller.ADMIN).grant("token/ci", Role.READER, DOCS);
        assertRefused(403, () -> as(owner).revoke("ci"));
        assertEquals(List.of(CART, SHOP), as(owner).grants().stream().map(Grant::scope).toList());
    }

    @Test
    void aTokenCannotOutlastItsMaker() {
        table = as(Caller.ADMIN).create("brief", SHOP, Optional.of(Role.OWNER), Optional.of(60L), minted());
        Caller brief = holder("brief");
        assertEquals(NOW + 60_000, create(brief, "child", SHOP, Role.OWNER).token().expiresAtMillis());
        assertRefused(403, () -> as(brief).create("long", SHOP, Optional.empty(), Optional.of(61L), minted()));
        assertRefused(400, () -> as(Caller.ADMIN).create("long", SHOP, Optional.empty(), Optional.of(Long.MAX_VALUE), minted()));
    }

    @Test
    void theNextTokenOfANameInheritsNothing() {
        Caller first = create(Caller.ADMIN, "ci", Scope.CLOUD, Role.OWNER);
        table = as(Caller.ADMIN).revoke("ci");
        assertFalse(create(Caller.ADMIN, "ci", SHOP, Role.READER).mayInCloud(Permission.READ));
        assertRefused(401, () -> as(first));
    }

    @Test
    void grantsGoWithTheirResourceOrProject() {
        create(Caller.ADMIN, "cart", CART, Role.OWNER);
        create(Caller.ADMIN, "both", SHOP, Role.OWNER);
        table = as(Caller.ADMIN).grant("token/both", Role.READER, DOCS).forget(Resource.deployment("cart"));
        assertEquals(List.of(), holder("cart").grants());
        assertEquals(SHOP, holder("cart").token().home());
        table = table.forget(Resource.project("shop"));
        assertEquals(Optional.empty(), table.named("cart"));
        assertEquals(Scope.CLOUD, holder("both").token().home());
        assertEquals(List.of("docs"), holder("both").projects());
    }

    @Test
    void aRestoreBringsBackNothingThatEitherSideHasRevoked() {
        create(Caller.ADMIN, "leaked", SHOP, Role.OWNER);
        create(Caller.ADMIN, "demoted", SHOP, Role.OWNER);
        AccessTable older = table;
        table = as(Caller.ADMIN).revoke("leaked");
        table = as(Caller.ADMIN).grant("token/demoted", Role.READER, SHOP);
        create(Caller.ADMIN, "later", SHOP, Role.READER);
        AccessTable newer = table;
        assertEquals(newer, newer.merge(older));

        cloud = "second";
        table = AccessTable.EMPTY.merge(older);
        assertEquals(older.grants(), table.grants());
        create(Caller.ADMIN, "own", SHOP, Role.READER);
        assertEquals(List.of("demoted", "own", "later"),
                table.merge(newer).merge(older).tokens().stream().map(StoredToken::name).toList());
    }

    @Test
    void aRestoreGivesNoRightsInAnotherProjectOfTheSameName() {
        create(Caller.ADMIN, "of-shop", SHOP, Role.OWNER);
        create(Caller.ADMIN, "of-docs", DOCS, Role.OWNER);
        ObjectNode saved = ApiJson.read(table.text(), ObjectNode.class);
        saved.putObject("projects").put("shop", NOW).put("docs", NOW);

        AccessTable restored = AccessTransfer.withoutMissingScopes(saved,
                List.of(new Project("shop", "shop", true, NOW + 1), new Project("docs", "docs", true, NOW)),
                resource -> Optional.empty());

        assertEquals(List.of("token/of-docs"), restored.grants().stream().map(Grant::principal).toList());
    }

    @Test
    void aProjectCannotUseUpTheTokensOfTheCloud() {
        IntStream.range(0, AccessTable.MAX_TOKENS_OF_PROJECT)
                .forEach(number -> create(Caller.ADMIN, "t" + number, CART, Role.READER));
        assertRefused(409, () -> create(Caller.ADMIN, "more", SHOP, Role.READER));
        assertTrue(create(Caller.ADMIN, "more", DOCS, Role.READER).mayAnywhere(Permission.READ));
    }

    @Test
    void aFullTableFitsIntoItsDocument() {
        String name = "n".repeat(63);
        Scope scope = Scope.of(Resource.deployment(name), name);
        String maker = "m".repeat(SignedInCaller.MAX_PRINCIPAL_CHARS);
        StoredToken token = new StoredToken(name, "i".repeat(16), "h".repeat(64), scope, maker, NOW, NOW,
                new StoredToken.Serial("o".repeat(16), NOW), "g".repeat(36));
        Grant grant = new Grant(token.principal(), Role.OPERATOR, scope, maker, NOW);
        EndedSessions ended = new EndedSessions(NOW, Stream.generate(() -> NOW).limit(EndedSessions.MAX_LISTED).toList());
        AccessTable full = new AccessTable(NOW, token.id(), keyed(AccessTable.MAX_ORIGINS, NOW),
                Stream.generate(() -> token).limit(AccessTable.MAX_TOKENS).toList(),
                Stream.generate(() -> grant).limit(AccessTable.MAX_GRANTS).toList(), keyed(AccessTable.MAX_TOKENS + 1, ended));
        assertTrue(full.text().length() < Documents.MAX_BYTES, () -> full.text().length() + " bytes");
        assertEquals(full, AccessTable.read(Optional.of(full.text())));
    }

    @Test
    void noSignOutIsEverForgotten() {
        long seed = TestSeed.get();
        List<Long> ends = new Random(seed).longs(200, 1, 10_000).boxed().toList();
        EndedSessions ended = ends.stream().map(EndedSessions::of).reduce(EndedSessions.NONE, EndedSessions::and);
        assertTrue(ends.stream().allMatch(end -> ended.contains(end, 20_000)));
        assertFalse(ended.contains(10_000, 20_000));
        assertEquals(EndedSessions.MAX_LISTED, ended.endsMillis().size());
    }

    private static <T> Map<String, T> keyed(int count, T value) {
        return LongStream.range(0, count).boxed().collect(Collectors.toMap(HexFormat.of()::toHexDigits, number -> value));
    }

    private TokenCaller create(Caller maker, String name, Scope home, Role role) {
        table = as(maker).create(name, home, Optional.of(role), Optional.empty(), minted());
        return holder(name);
    }

    private TokenCaller holder(String name) {
        return table.callerOf(table.named(name).orElseThrow());
    }

    private Delegation.Minted minted() {
        ids++;
        return new Delegation.Minted("id-" + ids, "hash-" + ids, cloud);
    }

    private Delegation as(Caller caller) {
        return Delegation.of(table, caller, NOW);
    }

    private static void assertRefused(int status, Runnable change) {
        assertEquals(status, assertThrows(ApiException.class, change::run).status());
    }
}
