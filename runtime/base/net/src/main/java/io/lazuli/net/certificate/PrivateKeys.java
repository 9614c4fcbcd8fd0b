package io.lazuli.net.certificate;

import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Map;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/** Reads, makes and compares RSA and EC keys. */
public final class PrivateKeys {

    private static final Map<String, String> SIGNATURES = Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA");

    private PrivateKeys() {}

    /** On the curve P-256, which every client knows. */
    public static KeyPair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has this curve", e);
        }
    }

    static String signatureOf(PrivateKey key) {
        return SIGNATURES.get(key.getAlgorithm());
    }

    /** Of PKCS#8, PKCS#1 or SEC 1 in PEM, each with or without a password, or of PKCS#8 in DER. */
    static PrivateKey read(byte[] bytes, String password) throws IOException {
        byte[] pkcs8 = bytes;
        if (Pem.isPem(bytes)) {
            Pem.Block block = Pem.blocks(bytes).stream().filter(found -> found.label().endsWith(Pem.PRIVATE_KEY)).findFirst()
                    .orElseThrow(() -> new IOException("it holds no private key"));
            pkcs8 = block.label().equals(Pem.PRIVATE_KEY) ? block.bytes() : OtherForms.toPkcs8(block, password.toCharArray());
        }
        IOException unknown = new IOException("it holds no RSA or EC key");
        for (String algorithm : SIGNATURES.keySet()) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (GeneralSecurityException e) {
                unknown.addSuppressed(e);
            }
        }
        throw unknown;
    }

    /** @throws IOException if the key cannot sign */
    static boolean belongsTo(PrivateKey key, X509Certificate certificate) throws IOException {
        if (signatureOf(key) == null) {
            throw new IOException("its key is of the kind " + key.getAlgorithm() + ", not RSA or EC");
        }
        if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
            return false;
        }
        byte[] signed;
        Signature signature;
        try {
            signature = Signature.getInstance(signatureOf(key));
            signature.initSign(key);
            signed = signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IOException("its key cannot sign: " + e.getMessage(), e);
        }
        try {
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException ofAnotherSize) {
            return false;
        }
    }

    /** A class of its own, because the signed jars of Bouncy Castle take long to load and most keys do not need them. */
    private static final class OtherForms {

        static byte[] toPkcs8(Pem.Block block, char[] password) throws IOException {
            boolean encrypted = block.label().startsWith("ENCRYPTED") || block.body().contains("ENCRYPTED");
            if (encrypted && password.length == 0) {
                throw new IOException("its key is encrypted, and no password is set");
            }
            try (PEMParser parser = new PEMParser(new StringReader(block.text()))) {
                return switch (parser.readObject()) {
                    case PEMKeyPair pair -> pair.getPrivateKeyInfo().getEncoded();
                    case PEMEncryptedKeyPair pair -> pair.decryptKeyPair(new JcePEMDecryptorProviderBuilder()
                            .setProvider(new BouncyCastleProvider()).build(password)).getPrivateKeyInfo().getEncoded();
                    case PKCS8EncryptedPrivateKeyInfo key -> key.decryptPrivateKeyInfo(
                            new JcePKCSPBEInputDecryptorProviderBuilder().setProvider(new BouncyCastleProvider()).build(password))
                            .getEncoded();
                    case null, default -> throw new IOException("no key");
                };
            } catch (IOException | PKCSException | RuntimeException e) {
                throw new IOException(encrypted ? "the password does not open its key" : "its " + block.label()
                        + " cannot be read", e);
            }
        }
    }
}
