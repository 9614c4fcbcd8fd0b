package io.lazuli.fleet.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.Sha256;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.KeyProof;
import io.lazuli.net.certificate.PrivateKeys;
import io.lazuli.service.documents.Documents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class CaStateTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final CaState.Ca FRESH = new CaState.Ca("new", "root", "", "");
    private static final Set<String> THREE = Set.of("node-1", "node-2", "node-3");

    private final CaState invited = CaState.NONE.keeping(new CaState.Ca("pin", "root", "", "sealed"))
            .enroll("node-1", running("1")).enroll("node-2", running("2")).enroll("node-3", running("3"))
            .invite(Invitation.of("secret", NOW, List.of("edge"), ""));

    private static Enrollment running(String number) {
        return new Enrollment("key-" + number, List.of(number), true, "", "");
    }

    private static Rotation rotation(String id) {
        return Rotation.begin(id, Map.of("node-1", "", "node-2", "", "node-3", ""));
    }

    private static void assertRefused(String reason, Executable call) {
        String message = assertThrows(ApiException.class, call).getMessage();
        assertTrue(message.contains(reason), message);
    }

    private CaState admitted() {
        return invited.admit(invited.invitationFor("secret", "key-4", NOW), "node-4", "key-4", "4");
    }

    @Test
    void aTokenAdmitsOnlyItsFirstMachineAndOnlyForAnHour() {
        CaState claimed = CaState.parse(Optional.of(invited.claim("secret", "first", NOW).text()));
        long life = Invitation.LIFE.toMillis();

        assertEquals(claimed, claimed.claim("secret", "first", NOW + life - 1));
        assertRefused("another machine", () -> claimed.claim("secret", "second", NOW));
        assertRefused("expired", () -> claimed.claim("secret", "first", NOW + life));
        assertRefused("expired", () -> claimed.claim("secret", "first", NOW - life));
        assertRefused("unknown", () -> claimed.claim(Sha256.of("secret"), "first", NOW));
        assertRefused("revoked", () -> claimed.revokeInvitation(Invitation.idOf("secret")).claim("secret", "first", NOW));
        assertRefused("revoked", () -> claimed.rotate(FRESH, rotation("a")).claim("secret", "first", NOW));
    }

    @Test
    void aNodeThatHasLeftGetsNeitherItsNameNorItsTokenNorItsEnrollmentBack() {
        assertEquals("node-4", admitted().nameFor("key-4", "", THREE, THREE));
        assertRefused("has a node", () -> admitted().nameFor("key-5", "node-4", THREE, THREE));
        CaState left = admitted().without(Set.of("node-4"));

        assertEquals("node-5", left.nameFor("key-4", "", THREE, THREE));
        assertRefused("revoked", () -> left.claim("secret", "key-4", NOW));
        assertEquals(left, left.enroll("node-4", running("4")));
    }

    @Test
    void invitationsAreLimitedAndOnlyEndedOnesMakeRoom() {
        CaState growing = invited;
        for (int i = 1; i < CaState.MAX_INVITATIONS; i++) {
            growing = growing.invite(Invitation.of("s" + i, NOW, List.of(), ""));
        }
        CaState full = growing;

        assertRefused("at most", () -> full.invite(Invitation.of("more", NOW, List.of(), "")));
        assertEquals(CaState.MAX_INVITATIONS,
                full.invite(Invitation.of("more", NOW + Invitation.LIFE.toMillis(), List.of(), "")).invitations().size());
    }

    @Test
    void aRotationLeavesOutOnlyNamedNodesAndThoseThatHaveNeverRun() {
        assertEquals(Set.of("key-1", "key-2"), StoredAuthority.remaining(admitted(), Set.of("node-3"), THREE).publicKeys());
        assertRefused("node-7: its key", () -> StoredAuthority.remaining(invited, Set.of(), Set.of("node-7")));
        CaState stuck = invited.enroll("node-2", new Enrollment("key-2", List.of("2"), true, "", "read-only"));
        assertRefused("node-2: read-only", () -> StoredAuthority.remaining(stuck, Set.of(), THREE));
    }

    @Test
    void duringARotationNobodyGetsIn() {
        CaState rotating = invited.rotate(FRESH, rotation("a"));

        assertEquals(rotating, rotating.enroll("node-9", running("9")).enroll("node-1", running("9")));
        assertRefused("being replaced", () -> rotating.invite(Invitation.of("more", NOW, List.of(), "")));
        assertRefused("being replaced", () -> rotating.keeping(FRESH));
    }

    @Test
    void aNodeThatLeavesIsNotAwaited() {
        CaState waiting =
                invited.rotate(FRESH, rotation("a")).stepTaken("node-1", rotation("a")).stepTaken("node-2", rotation("a"));

        assertEquals(Rotation.Step.REISSUE, waiting.without(Set.of("node-3")).rotation().step());
    }

    @Test
    void eachStepWaitsForAllNodesAndCountsOnce() {
        CaState state = invited.rotate(FRESH, rotation("a"));
        assertEquals(state, state.stepTaken("node-1", rotation("b")).masterKeyChanged(rotation("b"), "sealed"));
        for (Rotation.Step step : List.of(Rotation.Step.TRUST_NEW, Rotation.Step.REISSUE, Rotation.Step.DROP_OLD)) {
            Rotation seen = state.rotation();
            for (String node : THREE) {
                assertEquals(step, state.rotation().step());
                state = CaState.parse(Optional.of(state.stepTaken(node, seen).text()));
                assertEquals(state, state.stepTaken(node, seen));
            }
        }

        assertTrue(state.rotation().underWay());
        assertEquals(Rotation.NONE, state.masterKeyChanged(rotation("a"), "sealed").rotation());
    }

    @Test
    void onlyItsNodeOpensAnEnvelopeAndThoseOfTheLargestCloudFit() throws IOException {
        KeyPair keys = PrivateKeys.generate();
        String issuer = Issuer.found(List.of("cloud.example.org"), Instant.ofEpochMilli(NOW)).issuer().identity().pem();
        SecureRandom random = new SecureRandom();
        NewSecrets secrets =
                new NewSecrets(new Issuers(issuer, issuer), MasterKey.random(random), AdminTokenFile.generate(random));
        String envelope = secrets.envelopeFor(KeyProof.text(keys.getPublic()));

        assertEquals(secrets, NewSecrets.open(envelope, keys.getPrivate()));
        assertThrows(IOException.class, () -> NewSecrets.open(envelope, PrivateKeys.generate().getPrivate()));
        assertTrue(envelope.length() * CaState.MAX_NODES < Documents.MAX_BYTES * 3 / 4, envelope.length() + " characters");
    }

    @Test
    void aDamagedListOfKeysLocksNoNodeOut(@TempDir Path data) throws IOException {
        AllowedKeysFile.write(data, THREE);
        assertEquals(THREE, AllowedKeysFile.read(data));
        Path file = DurableFiles.list(data).getFirst();
        Files.writeString(file, Files.readString(file).replace("node-2", "node-7"));

        assertEquals(Set.of(), AllowedKeysFile.read(data));
    }
}
