package io.lazuli.cli.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.JoinApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.Sizing;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.files.SharedSetting;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstallRulesTest {
    private static final List<JoinApi.JoinPeer> PEERS = List.of(new JoinApi.JoinPeer("node-1", "127.0.0.1", "0.2.0",
            Map.of("cluster", 25_620), Map.of("queue", "https://127.0.0.1:10101", "blob", "https://127.0.0.1:10100"), 16));
    private static final NodeSpec COMPUTER = new NodeSpec("node-2", "127.0.0.2", "", 0, List.of("compute"), "rack \"2\"");

    @Test
    void oneOfSeveralAddressesIsNeverGuessed() {
        List<String> two = List.of("127.0.0.1", "127.0.0.2");
        assertEquals("127.0.0.1", HostChoice.choose(two.subList(0, 1), question -> ""));
        assertEquals("127.0.0.2", HostChoice.choose(two, question -> "127.0.0.2"));
        assertTrue(assertThrows(CliException.class, () -> HostChoice.choose(two, question -> "")).getMessage()
                .contains("127.0.0.1, 127.0.0.2; name with --host"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cloud.Example.org.", "*.cloud.example.org", "https://cloud.example.org/"})
    void aDomainIsReadAsPeopleWriteIt(String text) {
        assertEquals("cloud.example.org", NewCloud.checkedDomain(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1", "::1", "a b.org", "example.org:443", "example.org/shop"})
    void whatIsNoDomainIsRefused(String text) {
        assertThrows(CliException.class, () -> NewCloud.checkedDomain(text));
    }

    @Test
    void aSlowAnswerIsNoWrongClock() {
        JoinApi.JoinFacts facts = new JoinApi.JoinFacts("cloud", "node-1", 100_000, 23, List.of(), "", PEERS, Map.of());
        assertEquals(Optional.empty(), JoinRules.skew(facts, 0, 200_000, 2_000));
        assertTrue(JoinRules.skew(facts, 103_000, 104_000, 2_000).orElseThrow().contains("ahead of that of node-1"));
        assertTrue(JoinRules.skew(facts, 96_000, 97_000, 2_000).orElseThrow().contains("behind that of node-1"));
    }

    @Test
    void otherVersionsAreNamed() {
        assertEquals(Optional.empty(), JoinRules.versionWarning("0.2.0", PEERS));
        assertTrue(JoinRules.versionWarning("0.1.0", PEERS).orElseThrow().contains("runs 0.2.0"));
        assertEquals(Optional.empty(), JoinRules.postgresWarning(List.of(15, 16), PEERS));
        assertTrue(JoinRules.postgresWarning(List.of(15), PEERS).orElseThrow().contains("16, which node-1 has"));
        assertTrue(JoinRules.postgresWarning(List.of(), List.of()).isPresent());
    }

    @Test
    void aComputeNodeGetsTheEndpointsOfAnEdgeAndNoSettingThatTheCloudKeeps() {
        Sizing sizing = new Sizing(List.of(), List.of("lazuli.store.read-threads = 8"));
        Config conf = ConfigFactory.parseString(new NodeFiles(NodeLayout.SYSTEM, COMPUTER, PEERS, sizing).conf(true));
        assertEquals(List.of("127.0.0.1:25620"), conf.getStringList("lazuli.join"));
        assertEquals(List.of("127.0.0.1:10101"), conf.getStringList("lazuli.node.role-queue-endpoints"));
        assertEquals("127.0.0.1:10100", conf.getString("lazuli.node.role-blob-endpoint"));
        assertEquals("127.0.0.1:10132", conf.getString("lazuli.node.role-database-endpoint"));
        assertEquals(COMPUTER.faultDomain(), conf.getString("lazuli.node.fault-domain"));
        assertEquals(8, conf.getInt("lazuli.store.read-threads"));
        assertEquals(List.of(), SharedSetting.ALL.stream().filter(setting -> conf.hasPath(setting.key())).toList());
        assertEquals(Set.of("cluster", "instances"), COMPUTER.ports(false).keySet());
    }

    @Test
    void browsersGetACaForTheDomainAloneAndEverySettingOfInitIsShared() throws IOException {
        JoinApi.Admission founded =
                new NewCloud("cloud.example.org", COMPUTER, Optional.empty())
                        .secrets(Instant.EPOCH, new SecureRandom()).admission();
        Issuer issuer = new Issuer(Identity.parse(founded.browserIssuer()));
        assertTrue(issuer.permits("login.cloud.example.org"));
        assertFalse(issuer.permits("example.org"));
        assertEquals(List.of(), SettingsFile.parse(founded.settings()).orElseThrow().settings().keySet().stream()
                .filter(key -> SharedSetting.named(key).isEmpty()).toList());
    }

    @ParameterizedTest
    @CsvSource({"up, storage compute edge, true, ''", "down, storage compute edge, false, data would be lost",
        "up, storage compute, false, no other edge", "up, storage edge, true, no other compute", "up, storage edge, false, ''"})
    void theLastNodeOfADutyStays(String state, String duties, boolean runsInstances, String expected) {
        String refusal = new LeaveRules("own", List.of(node("own", "up", NodeSpec.ALL_DUTIES),
                node("other", state, List.of(duties.split(" "))))).refusal(runsInstances).orElse("");
        assertEquals(expected.isEmpty(), refusal.isEmpty(), refusal);
        assertTrue(refusal.contains(expected), refusal);
    }

    private static StatusApi.Node node(String name, String state, List<String> duties) {
        return ApiJson.read(ApiJson.write(Map.of("id", name, "state", state, "roles", duties)), StatusApi.Node.class);
    }
}
