package io.lazuli.database.archive;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which blobs of an archive a head needs or expects. Pure.
 *
 * @param walFromLsns by the ids of the stretches
 * @param basePrefixes also that of the pending base
 */
record NeededBlobs(Map<String, Long> walFromLsns, Set<String> basePrefixes) {

    static NeededBlobs of(ArchiveManifest head) {
        return new NeededBlobs(head.stretches().stream().collect(Collectors.toMap(WalRange::id, WalRange::neededLsn)),
                Stream.concat(head.stretches().stream().flatMap(stretch -> stretch.bases().stream()).map(WalRange.Base::id),
                        Stream.of(head.pendingBase())).map(BaseBackup::prefix).collect(Collectors.toSet()));
    }

    boolean has(String name) {
        return name.equals(ArchiveStore.HEAD) || basePrefixes.contains(name.substring(0, name.lastIndexOf('/') + 1))
                || WalPiece.parse(name)
                .filter(piece -> piece.endLsn() > walFromLsns.getOrDefault(piece.stretch(), Long.MAX_VALUE))
                        .isPresent();
    }
}
