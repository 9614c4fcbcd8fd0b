package io.lazuli.identity.credential;

import com.yubico.webauthn.AssertionRequest;
import com.yubico.webauthn.AssertionResult;
import com.yubico.webauthn.CredentialRepository;
import com.yubico.webauthn.FinishAssertionOptions;
import com.yubico.webauthn.FinishRegistrationOptions;
import com.yubico.webauthn.RegisteredCredential;
import com.yubico.webauthn.RegistrationResult;
import com.yubico.webauthn.RelyingParty;
import com.yubico.webauthn.data.AuthenticatorSelectionCriteria;
import com.yubico.webauthn.data.ByteArray;
import com.yubico.webauthn.data.PublicKeyCredential;
import com.yubico.webauthn.data.PublicKeyCredentialCreationOptions;
import com.yubico.webauthn.data.PublicKeyCredentialDescriptor;
import com.yubico.webauthn.data.PublicKeyCredentialParameters;
import com.yubico.webauthn.data.PublicKeyCredentialRequestOptions;
import com.yubico.webauthn.data.RelyingPartyIdentity;
import com.yubico.webauthn.data.ResidentKeyRequirement;
import com.yubico.webauthn.data.UserIdentity;
import com.yubico.webauthn.data.UserVerificationRequirement;
import com.yubico.webauthn.exception.AssertionFailedException;
import com.yubico.webauthn.exception.RegistrationFailedException;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Passkey;
import io.lazuli.identity.token.PasskeyOrigin;
import io.lazuli.kernel.files.UncheckedIo;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two ceremonies of WebAuthn, by Yubico's library. Passkeys are discoverable and verify their user, whose id is the user
 * handle. Challenges are in base64url, and options and answers are JSON. Pure.
 *
 * @param passkeysOf by the id of a user
 */
public record WebAuthn(PasskeyOrigin origin, String cloudName, Function<String, List<Passkey>> passkeysOf) {

    private static final long TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(5);
    /** Of id and key together. It holds the longest id with an RSA key of 4096 bits. */
    private static final int MAX_CREDENTIAL_BYTES = 1_600;
    private static final Logger LOG = LoggerFactory.getLogger(WebAuthn.class);

    /** @param signatureCount 0 if the authenticator does not count */
    public record Assertion(String userId, String credentialId, long signatureCount) {}

    public String creationOptions(String challenge, User user) {
        return UncheckedIo.get(() -> creation(challenge, user).toCredentialsCreateJson());
    }

    /** @param userId empty to let the person choose among all passkeys of the origin */
    public String requestOptions(String challenge, Optional<String> userId) {
        return UncheckedIo.get(() -> request(challenge, userId).toCredentialsGetJson());
    }

    /** Empty if the answer is wrong. */
    public Optional<Passkey> register(String challenge, User user, String answer, String name, long nowMillis) {
        try {
            var credential = PublicKeyCredential.parseRegistrationResponseJson(answer);
            // No attestation is asked for. For this retired format the library would need Apache's HttpClient.
            if (credential.getResponse().getAttestation().getFormat().equals("android-safetynet")) {
                return refused("it has an attestation of SafetyNet");
            }
            RegistrationResult result = party().finishRegistration(
                    FinishRegistrationOptions.builder().request(creation(challenge, user)).response(credential).build());
            ByteArray id = result.getKeyId().getId();
            ByteArray key = result.getPublicKeyCose();
            return id.isEmpty() || id.size() + key.size() > MAX_CREDENTIAL_BYTES ? refused("its id or key has a wrong size")
                    : Optional.of(new Passkey(id.getBase64Url(), key.getBase64Url(), origin.host(), name, nowMillis));
        } catch (IOException | RegistrationFailedException | RuntimeException e) {
            return refused(e.toString());
        }
    }

    /** Empty if the answer is wrong. The caller checks the signature count, and that the challenge is used only once. */
    public Optional<Assertion> verify(String challenge, Optional<String> userId, String answer) {
        try {
            AssertionResult result = party().finishAssertion(FinishAssertionOptions.builder().request(request(challenge, userId))
                    .response(PublicKeyCredential.parseAssertionResponseJson(answer)).build());
            return Optional.of(result).filter(AssertionResult::isSuccess).map(right -> new Assertion(
                    right.getUsername(), right.getCredential().getCredentialId().getBase64Url(), right.getSignatureCount()));
        } catch (IOException | AssertionFailedException | RuntimeException e) {
            return refused(e.toString());
        }
    }

    private static <T> Optional<T> refused(String why) {
        LOG.info("a passkey was refused: {}", IdentityNames.cleaned(why));
        return Optional.empty();
    }

    private PublicKeyCredentialCreationOptions creation(String challenge, User user) {
        return PublicKeyCredentialCreationOptions.builder().rp(identity())
                .user(UserIdentity.builder().name(user.name())
                        .displayName(user.displayName().isEmpty() ? user.name() : user.displayName())
                        .id(handleOf(user.id())).build())
                .challenge(decoded(challenge)).pubKeyCredParams(List.of(PublicKeyCredentialParameters.ES256,
                        PublicKeyCredentialParameters.EdDSA, PublicKeyCredentialParameters.RS256))
                .authenticatorSelection(AuthenticatorSelectionCriteria.builder().residentKey(ResidentKeyRequirement.REQUIRED)
                        .userVerification(UserVerificationRequirement.REQUIRED).build())
                .excludeCredentials(new Repository().getCredentialIdsForUsername(user.id())).timeout(TIMEOUT_MILLIS).build();
    }

    private AssertionRequest request(String challenge, Optional<String> userId) {
        return AssertionRequest.builder().publicKeyCredentialRequestOptions(PublicKeyCredentialRequestOptions.builder()
                .challenge(decoded(challenge)).rpId(origin.host()).userVerification(UserVerificationRequirement.REQUIRED)
                .allowCredentials(userId.map(new Repository()::getCredentialIdsForUsername).map(List::copyOf))
                .timeout(TIMEOUT_MILLIS).build()).username(userId).build();
    }

    private RelyingParty party() {
        return RelyingParty.builder().identity(identity()).credentialRepository(new Repository()).origins(Set.of(origin.url()))
                .allowOriginPort(false).allowOriginSubdomain(false).validateSignatureCounter(false).build();
    }

    private RelyingPartyIdentity identity() {
        return RelyingPartyIdentity.builder().id(origin.host()).name(cloudName).build();
    }

    private static ByteArray handleOf(String userId) {
        return new ByteArray(FencedRows.bytes(userId));
    }

    private static ByteArray decoded(String base64Url) {
        return new ByteArray(Base64.getUrlDecoder().decode(base64Url));
    }

    /** The library's user name is the user's id. */
    private final class Repository implements CredentialRepository {

        @Override
        public Set<PublicKeyCredentialDescriptor> getCredentialIdsForUsername(String userId) {
            return usable(userId).map(known -> PublicKeyCredentialDescriptor.builder().id(decoded(known.credentialId())).build())
                    .collect(Collectors.toSet());
        }

        @Override
        public Optional<ByteArray> getUserHandleForUsername(String userId) {
            return Optional.of(handleOf(userId));
        }

        @Override
        public Optional<String> getUsernameForUserHandle(ByteArray handle) {
            return Optional.of(FencedRows.text(handle.getBytes()));
        }

        @Override
        public Optional<RegisteredCredential> lookup(ByteArray id, ByteArray handle) {
            return usable(FencedRows.text(handle.getBytes())).filter(known -> known.credentialId().equals(id.getBase64Url()))
                    .findAny().map(known -> RegisteredCredential.builder().credentialId(id).userHandle(handle)
                            .publicKeyCose(decoded(known.publicKey())).build());
        }

        /** A passkey is looked up only among those of its user, so its id need not be unique in the cloud. */
        @Override
        public Set<RegisteredCredential> lookupAll(ByteArray id) {
            return Set.of();
        }

        private Stream<Passkey> usable(String userId) {
            return passkeysOf.apply(userId).stream().filter(known -> known.host().equals(origin.host()));
        }
    }
}
