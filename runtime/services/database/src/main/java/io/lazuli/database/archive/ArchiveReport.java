package io.lazuli.database.archive;

import io.lazuli.api.database.ArchiveApi;

/** Tells people how an archive is. Pure. */
final class ArchiveReport {

    private ArchiveReport() {}

    /** @param settled false while the node has run too shortly to blame an archive for its age */
    static ArchiveApi.Archive of(ArchiveCatalog.Entry archive, ArchiveSettings settings, long nowMillis, boolean settled) {
        ArchiveManifest head = archive.head();
        long goneMillis = archive.live().isPresent() ? 0 : head.gone(nowMillis).goneMillis();
        return new ArchiveApi.Archive(head.name(), head.project(), archive.id(), head.majorVersion(), goneMillis,
                goneMillis == 0 ? 0
                : goneMillis + settings.retentionMillis(), head.ranges(), head.sizeBytes(), head.test().atMillis(),
                archive.live().isPresent() && settled ? failure(head, settings, nowMillis) : "",
                archive.live().isPresent() ? head.test().problem() : "");
    }

    private static String failure(ArchiveManifest head, ArchiveSettings settings, long nowMillis) {
        long sinceMillis = Math.max(head.beganMillis(), head.untilMillis());
        boolean behind = nowMillis - sinceMillis > settings.intervalMillis() + settings.warnAfterMillis();
        String problem = head.failure().problem();
        if (problem.isEmpty()) {
            return behind ? "No WAL has arrived since " + ArchiveChoice.second(sinceMillis) + "." : "";
        }
        return behind || nowMillis - head.failure().atMillis() >= settings.warnAfterMillis()
                ? Character.toUpperCase(problem.charAt(0)) + problem.substring(1).replaceFirst("\\.?$", ".") : "";
    }
}
