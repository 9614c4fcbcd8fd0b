package io.lazuli.database.archive;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which blobs of an archive a manifest needs or expects. Pure.
 *
 * @param walFromLsns by the ids of the WAL ranges
 * @param basePrefixes also that of the pending base
 */
record NeededBlobs(Map<String, Long> walFromLsns, Set<String> basePrefixes) {

    static NeededBlobs of(ArchiveManifest manifest) {
        return new NeededBlobs(manifest.stretches().stream().collect(Collectors.toMap(WalRange::id, WalRange::neededLsn)),
                Stream.concat(manifest.stretches().stream().flatMap(walRange -> walRange.bases().stream()).map(WalRange.Base::id),
                        Stream.of(manifest.pendingBase())).map(BaseBackup::prefix).collect(Collectors.toSet()));
    }

    boolean has(String name) {
        return name.equals(ArchiveStore.HEAD) || basePrefixes.contains(name.substring(0, name.lastIndexOf('/') + 1))
                || WalPiece.parse(name)
                .filter(piece -> piece.endLsn() > walFromLsns.getOrDefault(piece.stretch(), Long.MAX_VALUE))
                        .isPresent();
    }
}
