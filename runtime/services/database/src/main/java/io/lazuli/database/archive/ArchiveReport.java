package io.lazuli.database.archive;

import io.lazuli.api.database.ArchiveApi;

/** Tells people how an archive is. Pure. */
final class ArchiveReport {

    private ArchiveReport() {}

    /** @param settled false while the node has run too shortly to blame an archive for its age */
    static ArchiveApi.Archive of(ArchiveCatalog.Entry archive, ArchiveSettings settings, long nowMillis, boolean settled) {
        ArchiveManifest manifest = archive.head();
        long goneMillis = archive.live().isPresent() ? 0 : manifest.gone(nowMillis).goneMillis();
        return new ArchiveApi.Archive(manifest.name(), manifest.project(), archive.id(), manifest.majorVersion(), goneMillis,
                goneMillis == 0 ? 0
                : goneMillis + settings.retentionMillis(), manifest.ranges(), manifest.sizeBytes(), manifest.test().atMillis(),
                archive.live().isPresent() && settled ? failure(manifest, settings, nowMillis) : "",
                archive.live().isPresent() ? manifest.test().problem() : "");
    }

    private static String failure(ArchiveManifest manifest, ArchiveSettings settings, long nowMillis) {
        long sinceMillis = Math.max(manifest.beganMillis(), manifest.untilMillis());
        boolean behind = nowMillis - sinceMillis > settings.intervalMillis() + settings.warnAfterMillis();
        String problem = manifest.failure().problem();
        if (problem.isEmpty()) {
            return behind ? "No WAL has arrived since " + ArchiveChoice.second(sinceMillis) + "." : "";
        }
        return behind || nowMillis - manifest.failure().atMillis() >= settings.warnAfterMillis()
                ? Character.toUpperCase(problem.charAt(0)) + problem.substring(1).replaceFirst("\\.?$", ".") : "";
    }
}
