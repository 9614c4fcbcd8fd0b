package io.lazuli.meter.bill;

import io.lazuli.kernel.Blocking;
import io.lazuli.meter.MeterJson;
import io.lazuli.service.documents.Documents;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The final charges of a month. They may be larger than a document, so their JSON is stored in parts that are named by their
 * content. The list of the parts is stored last, and the first such list stays. All methods block.
 */
record ChargeArchive(Documents documents, YearMonth month) {
    /** A code point takes at most four bytes. */
    private static final int PART_CODE_POINTS = Documents.MAX_BYTES / 4;

    Optional<Charges> read() {
        return Blocking.await(documents.read(name())).map(this::join);
    }

    /** Returns what is stored afterwards. */
    Charges storeOnce(Charges charges) {
        String json = MeterJson.write(charges);
        StringJoiner names = new StringJoiner("\n");
        for (int start = 0; start < json.length(); ) {
            int end = json.offsetByCodePoints(start, Math.min(PART_CODE_POINTS, json.codePointCount(start, json.length())));
            String part = json.substring(start, end);
            String partName = name() + "/" + UUID.nameUUIDFromBytes(part.getBytes(StandardCharsets.UTF_8));
            Blocking.await(documents.update(partName, present -> part));
            names.add(partName);
            start = end;
        }
        return join(Blocking.await(documents.update(name(), present -> present.orElse(names.toString()))));
    }

    private Charges join(String names) {
        return MeterJson.read(
                names.lines().map(part -> Blocking.await(documents.read(part)).orElseThrow()).collect(Collectors.joining()),
                Charges.class);
    }

    private String name() {
        return "charges/" + month;
    }
}
