package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.upokecenter.cbor.CBORObject;
import io.lazuli.api.ApiJson;
import io.lazuli.identity.directory.Randoms;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Signature;
import java.util.Map;
import java.util.regex.Pattern;

/** One ES256 credential, with the browser's part of WebAuthn. A test changes its fields to get a wrong answer. */
final class SoftwarePasskey {

    static final int PRESENT = 0x01;
    static final int VERIFIED = 0x04;

    private static final int WITH_CREDENTIAL = 0x40;
    private static final Pattern OPTIONS = Pattern.compile("data-passkey=\"([^\"]*)\"");

    String origin;
    String host;
    String userHandle;
    String format = "none";
    int flags = PRESENT | VERIFIED;
    int count;
    ECKey key = newKey();
    private final byte[] id = key.getX().decode();

    SoftwarePasskey(String origin) {
        this.origin = origin;
        this.host = URI.create(origin).getHost();
    }

    static ECKey newKey() {
        return assertDoesNotThrow(() -> new ECKeyGenerator(Curve.P_256).generate());
    }

    FormBrowser press(FormBrowser browser, String label) {
        return browser.press(label, "credential", answer(browser));
    }

    String answer(FormBrowser browser) {
        return answer(browser.find(OPTIONS).replace("&quot;", "\""));
    }

    String answer(String optionsJson) {
        JsonNode options = ApiJson.tree(optionsJson).path("publicKey");
        byte[] clientData = ApiJson.write(Map.of("type", options.has("user") ? "webauthn.create" : "webauthn.get",
                "challenge", options.path("challenge").asText(), "origin", origin));
        ObjectNode response = ApiJson.object().put("clientDataJSON", Randoms.base64Url(clientData));
        if (options.has("user")) {
            userHandle = options.at("/user/id").asText();
            response.put("attestationObject", Randoms.base64Url(attestation()));
        } else {
            response.put("authenticatorData", Randoms.base64Url(data(flags))).put("userHandle", userHandle)
                    .put("signature", Randoms.base64Url(assertDoesNotThrow(() -> sign(clientData))));
        }
        ObjectNode credential = ApiJson.object().put("id", Randoms.base64Url(id)).put("type", "public-key");
        credential.putObject("clientExtensionResults");
        return credential.set("response", response).toString();
    }

    private byte[] attestation() {
        byte[] cose = CBORObject.NewMap().Add(1, 2).Add(3, -7).Add(-1, 1).Add(-2, key.getX().decode())
                .Add(-3, key.getY().decode()).EncodeToBytes();
        byte[] data = ByteBuffer.allocate(55 + id.length + cose.length).put(data(flags | WITH_CREDENTIAL)).put(new byte[16])
                .putShort((short) id.length).put(id).put(cose).array();
        return CBORObject.NewMap().Add("fmt", format).Add("attStmt", CBORObject.NewMap()).Add("authData", data).EncodeToBytes();
    }

    private byte[] data(int allFlags) {
        return ByteBuffer.allocate(37).put(sha256(host.getBytes(StandardCharsets.UTF_8))).put((byte) allFlags)
                .putInt(count).array();
    }

    private byte[] sign(byte[] clientData) throws GeneralSecurityException, JOSEException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key.toPrivateKey());
        signature.update(data(flags));
        signature.update(sha256(clientData));
        return signature.sign();
    }

    private static byte[] sha256(byte[] bytes) {
        return assertDoesNotThrow(() -> MessageDigest.getInstance("SHA-256")).digest(bytes);
    }
}
