package io.lazuli.storage.conformance.released;

import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import io.lazuli.testing.Await;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.function.BooleanSupplier;

/** What all checks of the sample content share; {@code js/sample.mjs} writes that content and is its specification. */
final class Sample {

    private static final int TRY_TIMEOUT_SECONDS = 30;

    private Sample() {}

    static HttpClient http() {
        return new JdkHttpClientBuilder().build();
    }

    static RequestRetryOptions retries() {
        return new RequestRetryOptions(RetryPolicyType.FIXED, 4, TRY_TIMEOUT_SECONDS, 500L, 500L, null);
    }

    /** The same bytes for the same name: a chain of SHA-256. */
    static byte[] bytes(String name, int length) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            byte[] out = new byte[length];
            byte[] block = sha.digest(name.getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < length; i += block.length) {
                System.arraycopy(block, 0, out, i, Math.min(block.length, length - i));
                block = sha.digest(block);
            }
            return out;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    static void await(String what, BooleanSupplier condition) {
        Await.until(what, condition);
    }
}
