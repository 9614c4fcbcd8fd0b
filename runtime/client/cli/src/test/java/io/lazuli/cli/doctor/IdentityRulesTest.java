package io.lazuli.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.identity.DeviceApi;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.MasterKeyFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IdentityRulesTest {

    private static final String URL = "https://login.example.org";
    private static final String NO_KEY = "a" + MasterKeyFile.WARNING_OF_NONE;

    @Test
    void aCloudWithoutIdentitiesGetsNoLine() {
        Diagnosis diagnosis = new Diagnosis();
        IdentityRules.judge(new Facts.Identities("http://10.0.0.1:10090", false, List.of(), "", Optional.empty()),
                List.of(node("10.0.0.1:10090", "", NO_KEY), node("10.0.0.2:10090", "")), diagnosis);

        assertEquals(new Diagnosis().text(), diagnosis.text());
    }

    @Test
    void severalMachinesNeedOneAddress() {
        assertEquals(List.of("the cloud runs on several machines, but lazuli.identity.url is not set"),
                problems(at(URL), node("10.0.0.1:10090", ""), node("10.0.0.2:10090", "")));
        assertEquals(List.of(), problems(at(URL), node("10.0.0.1:10090", URL), node("10.0.0.2:10090", URL)));
        assertEquals(List.of(), problems(at(URL), node("10.0.0.1:10090", ""), node("10.0.0.1:10190", "")));
        assertEquals(List.of(), problems(at(URL), node("127.0.0.1:10090", ""), node("127.0.0.2:10090", "")));
    }

    @Test
    void plainHttpIsForLoopbackOnly() {
        for (String url : List.of("http://127.0.0.1:10090", "http://[::1]:10090", "http://login.localhost", URL)) {
            assertEquals(List.of(), problems(at(url)), url);
        }
        for (String url : List.of("http://10.0.0.1:10090", "http://localhost.example.org", "http://127.0.0.1.example.org")) {
            assertEquals(List.of("people and programs sign in by plain HTTP, at " + url), problems(at(url)));
        }
    }

    @Test
    void secretsNeedAMasterKey() {
        assertEquals(List.of("signing keys, password hashes and TOTP seeds are stored in clear"),
                problems(at(URL), node("10.0.0.1:10090", URL, NO_KEY)));
    }

    @Test
    void aProviderThatIsAwayIsNamedOnOneLine() {
        assertEquals(List.of("the provider away cannot be reached: refused FAILURE"), problems(
                new Facts.Identities(URL, true, List.of(provider("well", ""), provider("away", "refused\nFAILURE")), "",
                        Optional.empty())));
    }

    @Test
    void drivesAreJudgedOnlyOnceADeviceHasAPassword() {
        assertEquals(List.of(), problems(drives("https://10.0.0.1:10091", "no TLS; add it", false)));
        assertEquals(List.of("users have device passwords, but no TLS"),
                problems(drives("https://10.0.0.1:10091", "no TLS; add it", true)));
        assertEquals(List.of(), problems(drives("http://127.0.0.1:10091", "", true)));
    }

    private static Facts.Identities drives(String url, String problem, boolean inUse) {
        return new Facts.Identities(URL, true, List.of(), "", Optional.of(new DeviceApi.WebDav(url, problem, inUse)));
    }

    private static Facts.Identities at(String url) {
        return new Facts.Identities(url, true, List.of(), "", Optional.empty());
    }

    private static IssuerApi.Provider provider(String name, String problem) {
        return new IssuerApi.Provider(name, name, "https://sso.example.org", "id", "groups", List.of(), false, "", 0, problem,
                null, null);
    }

    private static Facts.Node node(String address, String url, String... warnings) {
        return new Facts.Node(
                new Facts.Member(address, "up", Set.of("edge"), Map.of("identity", "https://" + address), List.of(warnings)),
                FormatLevel.IDENTITIES, "",
                new Facts.Measures("", Optional.empty(), List.of(), Map.of(), List.of(), Map.of("lazuli.identity.url", url)),
                Optional.empty(), Optional.empty());
    }

    private static List<String> problems(Facts.Identities identities, Facts.Node... nodes) {
        Diagnosis diagnosis = new Diagnosis();
        IdentityRules.judge(identities, List.of(nodes), diagnosis);
        return diagnosis.findings().stream().map(Finding::problem).toList();
    }
}
