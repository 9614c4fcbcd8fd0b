package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.RoleLevels;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.PageFile;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The keys of the gateway, from a package to the catalog. */
class PolicyAdmissionTest {

    @Test
    void aKeyWaitsForAllNodesEvenWithItsDefault() throws InvalidPackageException {
        assertEquals(FormatLevel.GATEWAY, checked("web.compression = on").formatLevel());
        assertTrue(hasGatewayKeys("roles.web.compression = off"));
        assertEquals(FormatLevel.GATEWAY, new DeployablePackage(Samples.DIGEST, checked("").roles(),
                Overrides.ofKeys(Map.of("web", Map.of("compression", "off")))).formatLevel());
    }

    @Test
    void aRoleWithoutPagesHasThoseOfTheMainRoleAndNothingElseOfIt() throws InvalidPackageException {
        GatewayPolicy cart = checked("""
                web { compression = on, error-page = e, maintenance-page = m }
                cart { kind = entity, http = [Add], error-page = own }""").webRoles("shop").getFirst().policy();
        assertEquals(List.of("own", "m"), cart.pages().stream().map(PageFile::path).toList());
        assertFalse(cart.compression());
    }

    @Test
    void aLimitAboveTheMaximumPassesOnlyIfItIsLive() throws InvalidPackageException {
        FabricSettings settings = FabricSettings.of(ConfigFactory.parseString("""
                lazuli.cloud.domain = ""
                lazuli.gateway { silence-timeout = 2h, max-silence-timeout = 1h, max-body-size = 1M }
                lazuli.gateway { stream-silence-timeout = 1h, max-stream-silence-timeout = 3h }
                """).withFallback(ConfigFactory.defaultReference()));
        new PolicyAdmission(List.of(), checked("web.silence-timeout = 2h").webRoles("shop")).check(settings);
        for (String key : List.of("silence-timeout = 3h", "stream-silence-timeout = 4h", "max-body-size = 2M")) {
            List<WebRoleInfo> roles = checked("web." + key).webRoles("shop");
            assertThrows(FabricException.class, () -> new PolicyAdmission(List.of(), roles).check(settings));
            new PolicyAdmission(roles, roles).check(settings);
        }
    }

    @Test
    void theCanonicalHostKeepsItsRoute() throws InvalidPackageException {
        List<WebRoleInfo> routed = checked("web { canonical-host = a.org, routes = [a.org] }").webRoles("shop");
        new PolicyAdmission(List.of(), routed).check(Samples.settings());
        PolicyAdmission unrouted = new PolicyAdmission(routed, checked("web.canonical-host = a.org").webRoles("shop"));
        assertThrows(FabricException.class, () -> unrouted.check(Samples.settings()));
    }

    private static DeployablePackage checked(String roles) throws InvalidPackageException {
        return DeployablePackage.of("shop", Samples.DIGEST,
                new PackageDescription("roles { web.kind = web\n" + roles + " }", Optional.of("a.Role"), false).manifest(),
                Overrides.NONE, Samples.settings());
    }

    private static boolean hasGatewayKeys(String serviceConf) {
        return RoleLevels.ofText(serviceConf).stream().anyMatch(feature -> feature.level() == FormatLevel.GATEWAY);
    }
}
