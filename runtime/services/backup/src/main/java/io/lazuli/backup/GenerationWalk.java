package io.lazuli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.DamageException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Goes through all pieces that generations name. A stretch that was found whole once is not read again. For one thread. */
final class GenerationWalk {

    /**
     * A piece that is missing or damaged.
     *
     * @param item that needs it; empty if the piece lists the items of this kind
     */
    record Loss(String piece, ItemKind kind, Optional<Item> item) {}

    private final Catalog catalog;
    private final BiPredicate<String, List<Catalog.Copy>> isPresent;
    /** By the row of the stretch's first copy. */
    private final BitSet wholeStretches = new BitSet();
    private Consumer<Loss> onLost;
    private ItemKind kind;
    /** Empty while the list of items itself is read. */
    private Optional<Item> item = Optional.empty();
    private long lostPieces;

    /** @param isPresent is asked at least once about each piece that has copies */
    GenerationWalk(Catalog catalog, BiPredicate<String, List<Catalog.Copy>> isPresent) {
        this.catalog = catalog;
        this.isPresent = isPresent;
    }

    /**
     * @param onLost is told of each piece that is missing or damaged
     * @return whether the generation is whole
     */
    boolean walk(Manifest manifest, Consumer<Loss> onLost) {
        this.onLost = onLost;
        long lostBefore = lostPieces;
        for (ItemKind next : manifest.kinds()) {
            kind = next;
            manifest.listsOf(kind).forEach(list -> stretch(list, this::item));
        }
        return lostPieces == lostBefore;
    }

    private void item(JsonNode json) {
        StoredItem stored = StoredItem.of(json);
        item = Optional.of(stored.item());
        for (String sha256 : stored.entries()) {
            if (stored.hasContents()) {
                stretch(Pieces.entries(sha256), this::entry);
            } else {
                visit(Pieces.entries(sha256));
            }
        }
        item = Optional.empty();
    }

    private void entry(JsonNode json) {
        for (Content content : TransferJson.entry(json).contents()) {
            for (long part = 0; part < Pieces.parts(content); part++) {
                visit(Pieces.part(content, part));
            }
        }
    }

    private void stretch(String piece, Consumer<JsonNode> lines) {
        if (!visit(piece)) {
            return;
        }
        int row = catalog.copies(piece).getFirst().row();
        if (wholeStretches.get(row)) {
            return;
        }
        long lostBefore = lostPieces;
        try {
            Pieces.forEachLine(catalog, piece, line -> lines.accept(line.json()));
        } catch (DamageException e) {
            lose(piece);
        }
        wholeStretches.set(row, lostPieces == lostBefore);
    }

    private boolean visit(String piece) {
        List<Catalog.Copy> copies = catalog.copies(piece);
        boolean present = !copies.isEmpty() && isPresent.test(piece, copies);
        if (!present) {
            lose(piece);
        }
        return present;
    }

    private void lose(String piece) {
        lostPieces++;
        onLost.accept(new Loss(piece, kind, item));
    }
}
