package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.databases.DatabaseBindings.Database;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which databases a deployment gets, and when it takes their new passwords. */
class DatabasePinsTest {

    private static final FabricSettings LIMITS = FabricSettings.of(ConfigFactory.load());
    private static final List<DatabaseRef> NAMED = List.of(DatabaseRef.unpinned("shop"));

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState state = DeploymentState.absent("app");

    DatabasePinsTest() {
        ask(new DeploymentRequest.Deploy("first", "ab", pinned(1).roles(), Overrides.NONE));
    }

    private static List<Database> shop(int passwordVersion) {
        return List.of(new Database("shop", "default", "id", passwordVersion));
    }

    private static DeployablePackage running(String argument, Map<String, String> settings) {
        RoleOptions options = new RoleOptions(List.of("serve", argument), "", 0, 0, List.of(), true).withDatabases(NAMED);
        return DeployablePackage.of("app", "ab", new PackageManifest(List.of(new RoleManifest("main", RoleKind.WORKER, "", 1,
                Isolation.PROCESS, 128, 0, settings, Set.of("DATABASE_URL"), options)), ""), Overrides.NONE, LIMITS);
    }

    private static DeployablePackage pinned(int passwordVersion) {
        return running("$(PGHOST)", Map.of()).withDatabases(DatabasePins.newest(NAMED, shop(passwordVersion)));
    }

    @Test
    void aBoundDatabaseIsNeverCreated() {
        List<Database> own = List.of(new Database("shop-before", "default", "id", 1));
        DatabaseRef audit = DatabaseRef.unpinned("audit");
        assertEquals(List.of("audit"),
                DatabasePins.toCreate(List.of(new DatabaseRef("shop-before", "", 0, "shop"), audit), own, "default"));
        List<DatabaseRef> mistyped = List.of(new DatabaseRef("shop-befor", "", 0, "shop"), audit);
        String refusal = assertThrows(FabricException.class, () -> DatabasePins.toCreate(mistyped, own, "default")).getMessage();
        assertTrue(refusal.matches(".*has no database 'shop-befor'.*shop-before.*"), refusal);
        assertEquals(refusal,
                assertThrows(FabricException.class, () -> DatabasePins.requireAll(mistyped, own, "default", true)).getMessage());
    }

    /** The state goes through its stored form, as after a crash. */
    private void ask(DeploymentRequest request) {
        DeploymentSnapshot next = new DeploymentSnapshot(state.apply(state.decide(request, 10, 0).event().orElseThrow()));
        state = ((DeploymentSnapshot) serializer.fromBinary(serializer.toBinary(next), serializer.manifest(next))).state();
    }

    private void follow(int passwordVersion) {
        ask(new DeploymentRequest.StartUpdate(DatabasePins.requestId(state, shop(passwordVersion)), state.revision(),
                HistoryEntry.Cause.SET, pinned(passwordVersion).spec(), Overrides.NONE, UpdatePolicy.DEFAULT));
    }

    private void finish() {
        while (state.update().isPresent()) {
            ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
    }

    private String standing(List<Database> own) {
        return DatabasePins.standing(state, own).map(roll -> roll.state().name()).orElse("due");
    }

    @Test
    void aNewPasswordReplacesTheInstancesAndIsNoVersionToRollBack() {
        long generation = state.desiredInstances().getFirst().generation();
        assertEquals("CURRENT", standing(shop(1)));
        assertEquals("due", standing(shop(2)));
        follow(2);
        assertEquals("UPDATING", standing(shop(2)));
        assertEquals("WAITING", standing(shop(3)));
        assertEquals(List.of(1, 2), DatabasePins.named(state).stream().map(DatabaseRef::passwordVersion).toList());
        finish();
        assertEquals("CURRENT", standing(shop(2)));
        assertNotEquals(generation, state.desiredInstances().getFirst().generation());
        assertEquals(0, state.versions().previous());
    }

    @Test
    void anotherDatabaseIsMigratedByTheSamePackageButANewPasswordIsNot() {
        RoleOptions options = new RoleOptions(List.of("migrate"), "", 0, 0, List.of(), true).withBeforeUpdate(1);
        DeployablePackage migrating = DeployablePackage.of("app", "ab", new PackageManifest(List.of(new RoleManifest(
                "migrate", RoleKind.JOB, "", 0, Isolation.PROCESS, 128, 0, Map.of(), Set.of(), options)), ""),
                Overrides.NONE, LIMITS);
        for (String name : List.of("shop", "shop.app", "other")) {
            ask(new DeploymentRequest.StartUpdate(name, state.revision(), HistoryEntry.Cause.SET,
                    migrating.withDatabases(List.of(new DatabaseRef(name, "id", 2, ""))).spec(), Overrides.NONE,
                    UpdatePolicy.DEFAULT));
            assertEquals(name.equals("other"), state.migrating().isPresent());
            finish();
        }
    }

    @Test
    void anUpdateThatHasFailedIsNotTriedAgain() {
        follow(2);
        ask(new DeploymentRequest.AbortUpdate(2, "bad"));
        finish();
        assertEquals("HELD", standing(shop(2)));
        assertEquals("due", standing(shop(3)));
    }

    @Test
    void aRestoredDatabaseMakesAnUpdateDueAndAMissingOneDoesNot() {
        assertEquals("due", standing(List.of(new Database("shop", "default", "other", 1))));
        assertEquals("CURRENT", standing(List.of()));
    }

    @Test
    void databasesWaitForTheirFormatLevel() {
        assertEquals(FormatLevel.DATABASES, pinned(1).formatLevel());
    }

    private static DeployablePackage boundTo(String database) {
        return pinned(1).withDatabases(List.of(new DatabaseRef(database, "other", 1, "shop")));
    }

    @Test
    void aBindingWaitsForItsFormatLevelIsStoredAndFollowsThePasswordsOfItsOwnDatabase() {
        assertEquals(FormatLevel.REPORTS, boundTo("copy").formatLevel());
        ask(new DeploymentRequest.StartUpdate("bind", state.revision(), HistoryEntry.Cause.SET, boundTo("copy").spec(),
                Overrides.NONE, UpdatePolicy.DEFAULT));
        finish();
        assertEquals(boundTo("copy").databases(), state.current().databases());
        assertEquals("CURRENT", standing(shop(2)));
        List<Database> rolled = List.of(new Database("copy", "default", "other", 2));
        assertEquals("due", standing(rolled));
        assertEquals("shop", DatabasePins.newest(state.current().databases(), rolled).getFirst().knownAs());
    }

    private static List<Database> shopWithLogin(int ownerVersion, int loginVersion) {
        return List.of(shop(ownerVersion).getFirst(), new Database("shop.app", "default", "other", loginVersion));
    }

    private void update(HistoryEntry.Cause cause, DeployablePackage target) {
        ask(new DeploymentRequest.StartUpdate("to-" + state.revision(), state.revision(), cause, target.spec(), Overrides.NONE,
                UpdatePolicy.DEFAULT));
        finish();
    }

    @Test
    void aLoginWaitsForItsFormatLevelIsStoredAndFollowsOnlyItsOwnPasswords() {
        assertEquals(FormatLevel.DATABASE_OPTIONS, boundTo("shop.app").formatLevel());
        update(HistoryEntry.Cause.SET, boundTo("shop.app"));
        assertEquals(boundTo("shop.app").databases(), state.current().databases());
        assertEquals("CURRENT", standing(shopWithLogin(2, 1)));
        assertEquals("due", standing(shopWithLogin(1, 2)));
        assertEquals(List.of("shop"), SavedDeployments.of(state).orElseThrow().databases());
    }

    @Test
    void aLoginIsNeverCreated() {
        List<DatabaseRef> named = List.of(DatabaseRef.unpinned("shop.ap"));
        Map.of(shopWithLogin(1, 1), "database 'shop' has no login 'ap'.*login add shop ap .*shop\\.app.*",
                List.<Database>of(), ".*has no database 'shop'.*create shop .*login add shop ap .*").forEach((own, expected) -> {
                    String refusal =
                            assertThrows(FabricException.class, () -> DatabasePins.toCreate(named, own, "default")).getMessage();
                    assertTrue(refusal.matches(expected), refusal);
                });
    }

    @Test
    void aNameKeepsItsLoginUntilItsBindingIsTakenBack() {
        List<DatabaseRef> live = boundTo("shop.app").databases();
        assertEquals(binding("shop.app"), DatabasePins.keepingLogins(live, NAMED, Overrides.NONE));
        assertEquals(binding("copy.app"), DatabasePins.keepingLogins(live, boundTo("copy").databases(), binding("copy")));
        assertEquals(Overrides.NONE, DatabasePins.keepingLogins(live, boundTo("shop.other").databases(), Overrides.NONE));
        assertEquals(Overrides.NONE, DatabasePins.keepingLogins(live, NAMED, binding("shop")));
    }

    private static Overrides binding(String target) {
        return Overrides.ofKeys(Map.of(Overrides.ALL_ROLES, Map.of("database.shop", target)));
    }

    @Test
    void aStagedVersionDoesNotGiveTheOperatorOfADeploymentTheOwnersLoginBack() {
        update(HistoryEntry.Cause.SET, boundTo("shop.app"));
        update(HistoryEntry.Cause.STAGE, pinned(1));
        assertTrue(DatabasePins.named(state).containsAll(pinned(1).databases()));
        DatabasePins.requireInUse(state, boundTo("shop.app").databases(), "default");
        for (String other : List.of("shop", "shop.admin")) {
            assertThrows(FabricException.class, () -> DatabasePins.requireInUse(state, boundTo(other).databases(), "default"));
        }
        assertEquals(
                List.of("the name 'shop' leads to the owner's login of the database 'shop' now, and no longer to 'shop.app'"),
                DatabasePins.loginsLostBySwap(state.current().databases(), NAMED));
    }

    @Test
    void aVersionWhoseReleaseHasFailedStillUsesItsDatabase() {
        RoleSpec main = pinned(1).roles().getFirst();
        state = DeploymentState.absent("app");
        ask(new DeploymentRequest.Deploy(
                "first", "ab", List.of(main.withOptions(main.options().withBeforeUpdate(1))), Overrides.NONE));
        ask(new DeploymentRequest.KeepUpdate(state.revision(), "failed", List.of()));
        assertEquals(pinned(1).databases(), DatabasePins.named(state));
        DatabasePins.requireInUse(state, NAMED, "default");
    }

    @Test
    void noPasswordGoesOnACommandLine() {
        for (String variable : List.of("DATABASE_URL", "PGPASSWORD", "SPRING_DATASOURCE_PASSWORD", "SHOP_JDBC_URL")) {
            assertThrows(FabricException.class, () -> running("$(" + variable + ")", Map.of()));
        }
    }

    @Test
    void aSettingThatLeadsElsewhereIsWarnedOf() {
        assertEquals(List.of("the setting DATABASE_URL takes the place of the one that leads to the database 'shop'"),
                DatabasePins.hiddenAddresses(running("$(DATABASE_URL)", Map.of("DATABASE_URL", "own")).roles()));
    }
}
