package io.lazuli.volume.store;

import io.lazuli.service.Salvage;
import io.lazuli.storage.partition.blob.SystemBlobs;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Passes on the findings of a recovery, and notes the volumes whose containers they name. */
public final class PackLosses implements Salvage.Findings {

    private static final Pattern CONTAINER =
            Pattern.compile("(?:container )?" + SystemBlobs.ACCOUNT + "/" + PackBlobs.CONTAINER_PREFIX + "([0-9a-f]{32})");

    private final Salvage.Findings report;
    private final Set<String> volumeIds = new HashSet<>();

    public PackLosses(Salvage.Findings report) {
        this.report = report;
    }

    public Set<String> volumeIds() {
        return Set.copyOf(volumeIds);
    }

    @Override
    public void item(String text) {
        note(text);
        report.item(text);
    }

    @Override
    public void detail(String text) {
        report.detail(text);
    }

    @Override
    public void blob(String name, int missingChunks) {
        note(name);
        report.blob(name, missingChunks);
    }

    private void note(String text) {
        Matcher container = CONTAINER.matcher(text);
        if (container.lookingAt()) {
            volumeIds.add(container.group(1));
        }
    }
}
