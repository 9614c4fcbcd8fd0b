package io.lazuli.cli.webdav;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.identity.DeviceApi;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebDavRulesTest {

    @Test
    void drivesAreJudgedOnlyOnceADeviceHasAPassword() {
        assertEquals(List.of(), problems("https://10.0.0.1:10091", "no TLS; add it", false));
        assertEquals(List.of("users have device passwords, but no TLS"),
                problems("https://10.0.0.1:10091", "no TLS; add it", true));
        assertEquals(List.of(), problems("http://127.0.0.1:10091", "", true));
    }

    private static List<String> problems(String url, String problem, boolean inUse) {
        Diagnosis diagnosis = new Diagnosis();
        new WebDavRules().judge(new DeviceApi.WebDav(url, problem, inUse), diagnosis);
        return diagnosis.findings().stream().map(Finding::problem).toList();
    }
}
