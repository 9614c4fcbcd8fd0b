package io.lazuli.storage.webdav;

import io.lazuli.storage.partition.blob.BlobLimits;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a name in the other Unicode form. Macs send {@code ü} as two characters, and most other systems as one. Letter case is
 * never ignored. It blocks.
 */
final class UnicodeForms {

    private UnicodeForms() {}

    /** The path as it is stored. Each part keeps its own form if that exists, and also if no form exists. */
    static DavPath stored(Drive drive, DavPath asked) {
        if (formsOf(asked.name()).size() == 1 || drive.resolve(asked, false).exists()) {
            return asked;
        }
        DavPath path = asked.withName("");
        boolean found = true;
        for (String segment : asked.name().split("/")) {
            DavPath parent = path;
            path = parent.child(segment);
            List<String> forms = formsOf(segment);
            if (found && forms.size() > 1) {
                Optional<DavPath> existing = forms.stream().map(parent::child)
                        .filter(form -> form.name().length() <= BlobLimits.MAX_NAME_CHARS && drive.resolve(form, false).exists())
                        .findFirst();
                found = existing.isPresent();
                path = existing.orElse(path);
            }
        }
        return path;
    }

    private static List<String> formsOf(String name) {
        return Stream.of(name, Normalizer.normalize(name, Normalizer.Form.NFC), Normalizer.normalize(name, Normalizer.Form.NFD))
                .distinct().toList();
    }
}
