package io.lazuli.storage.client;

import io.lazuli.kernel.Clock;
import io.lazuli.security.HttpDates;
import io.lazuli.security.SharedKeyScheme;
import io.lazuli.security.SharedKeySigner;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Signs with the service's time, which it learns from the date of a refusal. */
final class SharedKeyCredential implements Credential {

    /** Of a date with seconds, which was on its way. A service forgives 15 minutes. */
    private static final long CLOCKS_AGREE_MILLIS = 60_000;

    private final StorageService service;
    private final SharedKeySigner signer;
    private final Clock machine;
    private volatile long serviceAheadMillis;

    SharedKeyCredential(StorageService service, String account, String key, Clock machine) {
        this.service = service;
        this.signer = new SharedKeySigner(account, SigningKey.ofBase64(key), SharedKeyScheme.SHARED_KEY, machine);
        this.machine = machine;
    }

    @Override
    public Signed sign(String method, URI uri, Map<String, String> headers) {
        Map<String, String> dated = new HashMap<>(headers);
        dated.put("x-ms-date", HttpDates.format(machine.epochMillis() + serviceAheadMillis));
        return new Signed(uri, signer.sign(service, method, uri, dated));
    }

    @Override
    public boolean learnsFrom(StorageAnswer answer) {
        if (answer.status() != HttpURLConnection.HTTP_FORBIDDEN) {
            return false;
        }
        OptionalLong date = HttpDates.parse(answer.header("Date").orElse(""));
        long aheadMillis = date.isPresent() ? date.getAsLong() - machine.epochMillis() : serviceAheadMillis;
        if (Math.abs(aheadMillis - serviceAheadMillis) <= CLOCKS_AGREE_MILLIS) {
            return false;
        }
        serviceAheadMillis = aheadMillis;
        return true;
    }
}
