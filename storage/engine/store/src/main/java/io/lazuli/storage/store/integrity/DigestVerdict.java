package io.lazuli.storage.store.integrity;

import java.util.Collections;
import java.util.List;

/** What a voter concludes from the digests that are known so far. */
enum DigestVerdict {

    /** A majority of the voters has this replica's rows. */
    AGREED,
    /** A majority has equal rows, and they are others. */
    OUTVOTED,
    /** Rows differ, and none have a majority. */
    DISPUTED,
    /** Too few have answered, and none of them differs. */
    UNKNOWN;

    /** @param others the digests of those other voters that have one */
    static DigestVerdict of(String own, List<String> others, int voters) {
        int majority = voters / 2 + 1;
        int equal = Collections.frequency(others, own);
        if (1 + equal >= majority) {
            return AGREED;
        }
        if (others.stream().anyMatch(other -> Collections.frequency(others, other) >= majority)) {
            return OUTVOTED;
        }
        return equal < others.size() ? DISPUTED : UNKNOWN;
    }
}
