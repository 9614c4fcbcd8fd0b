package io.lazuli.identity.credential;

import io.lazuli.api.ApiJson;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.Randoms;
import java.util.List;
import java.util.Optional;

/**
 * What the cloud keeps of a random secret that it has handed out: a link, or the secret of a client.
 *
 * @param endMillis from when it does not count
 */
public record StoredDigest(String digest, long endMillis) {

    public static StoredDigest of(String secret, long endMillis) {
        return new StoredDigest(Randoms.digest(secret), endMillis);
    }

    public static List<StoredDigest> read(Optional<String> stored) {
        return stored.map(json -> List.of(ApiJson.read(json, StoredDigest[].class))).orElse(List.of());
    }

    public static String write(List<StoredDigest> digests) {
        return FencedRows.text(ApiJson.write(digests));
    }

    public static boolean admits(Optional<String> stored, String presented, long nowMillis) {
        String digest = Randoms.digest(presented);
        return read(stored).stream().anyMatch(known -> Randoms.same(known.digest(), digest) && nowMillis < known.endMillis());
    }
}
