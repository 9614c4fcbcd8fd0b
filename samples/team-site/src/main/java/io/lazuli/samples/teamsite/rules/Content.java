package io.lazuli.samples.teamsite.rules;

import java.util.HashMap;
import java.util.Map;

/**
 * A row or a document at one moment.
 *
 * @param cells empty for a document
 * @param version is another after each change
 */
record Content(String title, String place, Map<Long, String> cells, String version) {

    Content with(long columnId, String value) {
        Map<Long, String> changed = new HashMap<>(cells);
        changed.put(columnId, value);
        return new Content(title, place, changed, version);
    }
}
