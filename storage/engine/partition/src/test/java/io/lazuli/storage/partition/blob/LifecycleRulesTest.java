package io.lazuli.storage.partition.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.blob.LifecycleRules.Action;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.partition.properties.BlobKind;
import io.lazuli.storage.partition.properties.LifecycleRule;
import io.lazuli.storage.partition.properties.LifecycleRule.Ages;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.properties.ServiceProperties.BlobSettings;
import io.lazuli.storage.partition.properties.ServiceValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LifecycleRulesTest {

    private static final long DAY = 86_400_000;
    private static final long NOW = 1_800_000_000_000L;
    private static final Ages ALL = new Ages(1, 2, 3, 4);

    @Test
    void ofSeveralThingsThatAreDueTheOneThatCostsLeastToKeepIsDone() {
        List<LifecycleRule> rules = List.of(rule(List.of(), ALL, Ages.NEVER, Ages.NEVER));
        assertEquals(Optional.empty(), due(rules, state(1, 0, null, false)), "exactly a day is not more than one");
        assertEquals(Optional.of(Action.TO_COOL), due(rules, state(1.5, 0, null, false)));
        assertEquals(Optional.of(Action.TO_COLD), due(rules, state(2.5, 0, AccessTier.COOL, false)));
        assertEquals(Optional.of(Action.TO_ARCHIVE), due(rules, state(3.5, 0, AccessTier.COLD, false)));
        assertEquals(Optional.of(Action.DELETE), due(rules, state(4.5, 0, AccessTier.ARCHIVE, false)));
    }

    @Test
    void nothingIsDoneTwiceOrBackOrWhatWouldBeRefused() {
        List<LifecycleRule> rules = List.of(rule(List.of(), ALL, Ages.NEVER, Ages.NEVER));
        assertEquals(Optional.empty(), due(rules, state(1.5, 0, AccessTier.COOL, false)));
        assertEquals(Optional.empty(), due(rules, state(2.5, 0, AccessTier.COLD, false)));
        assertEquals(Optional.empty(), due(rules, state(3.5, 0, AccessTier.ARCHIVE, false)));
        assertEquals(Optional.of(Action.TO_ARCHIVE), due(rules, state(9, 0, null, true)), "a legal hold forbids deletion");
    }

    @Test
    void containersOfTheSystemAreExempt() {
        for (String container : List.of("$web", "$root", "$logs")) {
            List<LifecycleRule> rules = List.of(rule(List.of(), ALL, ALL, ALL), rule(List.of(container), ALL, ALL, ALL));
            assertEquals(Optional.empty(), LifecycleRules.due(rules, container, List.of(), state(9, 0, null, false), NOW), container);
        }
    }

    @Test
    void rulesAreForTheirPrefixesAndSortsOfStates() {
        assertEquals(Optional.empty(), due(List.of(rule(List.of("c/x", "d"), ALL, ALL, ALL)), state(9, 0, null, false)));
        assertEquals(Optional.of(Action.DELETE), due(List.of(rule(List.of("d", "c/na"), ALL, ALL, ALL)), state(9, 0, null, false)));
        List<LifecycleRule> ofSnapshots = List.of(rule(List.of(), Ages.NEVER, new Ages(null, null, null, 5), Ages.NEVER));
        assertEquals(Optional.empty(), due(ofSnapshots, state(9, 0, null, false)));
        assertEquals(Optional.empty(), due(ofSnapshots, state(9, Ticks.ofEpochMillis(NOW - 4 * DAY), null, false)));
        assertEquals(Optional.of(Action.DELETE), due(ofSnapshots, state(9, Ticks.ofEpochMillis(NOW - 6 * DAY), null, false)));
        LifecycleRule off = new LifecycleRule("r", false, List.of(), List.of(BlobKind.BLOCK), ALL, ALL, ALL);
        assertEquals(Optional.empty(), due(List.of(off), state(9, 0, null, false)));
    }

    @Test
    void ruleWithTagsIsForBlobsThatHaveThemAllUntilItActs() {
        Map<String, String> tags = Map.of("a key", "x/y", "empty", "");
        List<LifecycleRule> rules = List.of(byCreation(tags));
        BlobState old = state(9, 0, null, false);
        BlobState tagged = new BlobStateBuilder(old).tags(tags).build();
        BlobState retagged = new BlobStateBuilder(old).tags(Map.of("a key", "X/y", "empty", "")).build();
        assertEquals(Optional.of(Action.DELETE), due(rules, tagged));
        assertEquals(Optional.empty(), due(rules, old));
        assertEquals(Optional.empty(), due(rules, retagged));
        assertNull(ConditionCheck.write(LifecycleRules.unchanged(tagged), tagged));
        assertEquals(StorageErrorCode.CONDITION_NOT_MET, ConditionCheck.write(LifecycleRules.unchanged(tagged), retagged));
    }

    @Test
    void creationAgeGoesOnWhenABlobIsModified() {
        BlobState touched = new BlobStateBuilder(state(0, 0, null, false)).created(Ticks.ofEpochMillis(NOW - 9 * DAY)).build();
        assertEquals(Optional.of(Action.DELETE), due(List.of(byCreation(Map.of())), touched));
        assertEquals(Optional.empty(), due(List.of(rule(List.of(), ALL, ALL, ALL)), touched));
    }

    private static LifecycleRule byCreation(Map<String, String> tags) {
        return new LifecycleRule("r", true, List.of(), List.of(BlobKind.BLOCK), Ages.NEVER, Ages.NEVER, Ages.NEVER, tags, ALL);
    }

    @Test
    void rulesAreKeptWithTheAccountsSettings() {
        ServiceProperties properties = ServiceProperties.initial().with(BlobSettings.INITIAL.withLifecycle(List.of(
                byCreation(Map.of("a", "b", "c", "")), rule(List.of("c/"), ALL, Ages.NEVER, new Ages(null, null, 7, null)))));
        assertEquals(properties, ServiceValues.properties(ServiceValues.propertiesValue(properties)));
    }

    private static LifecycleRule rule(List<String> prefixes, Ages base, Ages snapshot, Ages version) {
        return new LifecycleRule("r", true, prefixes, List.of(BlobKind.BLOCK), base, snapshot, version);
    }

    private static Optional<Action> due(List<LifecycleRule> rules, BlobState state) {
        return LifecycleRules.due(rules, "c", List.of(), state, NOW);
    }

    private static BlobState state(double days, long snapshotTicks, AccessTier tier, boolean legalHold) {
        long modified = Ticks.ofEpochMillis(NOW - (long) (days * DAY));
        return new BlobState("name", BlobKind.BLOCK, 1, snapshotTicks, 0, false, modified, modified, "\"0x1\"", BlobHeaders.NONE, Map.of(),
                Map.of(), LeaseState.NONE, 0, false, tier, false, 0, null, null, null, legalHold, null, 0, false, false,
                new BlobContent.Inline(1, 5), null, null);
    }
}
