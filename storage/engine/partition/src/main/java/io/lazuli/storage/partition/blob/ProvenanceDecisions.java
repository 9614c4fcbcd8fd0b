package io.lazuli.storage.partition.blob;

/**
 * The {@link Provenance} of the states that a decision makes. A blob gets its first one from an attributed change, which exists
 * only from format level 20 on. From then on every change keeps it.
 */
final class ProvenanceDecisions {

    private ProvenanceDecisions() {}

    /** Of a content that is new, or that changes or replaces the visible one. Null if none is to be stored. */
    static Provenance ofWrite(BlobEdit edit) {
        Attribution attribution = edit.attribution();
        BlobState replaced = edit.visible();
        if (attribution == null) {
            return replaced == null || replaced.provenance() == null ? null : replaced.provenance().writtenBy("");
        }
        return replaced == null || attribution.moveSource() != null
                ? new Provenance(edit.ticks(), attribution.author(), attribution.moveSource(), null)
                : Provenance.of(replaced).writtenBy(attribution.author());
    }

    /** The state as it becomes a version when its file ends. */
    static BlobState ended(BlobEdit edit, BlobState state) {
        Attribution attribution = edit.attribution();
        if (attribution == null && state.provenance() == null) {
            return state;
        }
        Provenance.Deletion deletion = attribution == null ? new Provenance.Deletion(edit.nowMillis(), "", null)
                : new Provenance.Deletion(edit.nowMillis(), attribution.author(), attribution.moveTarget());
        return new BlobStateBuilder(state).provenance(Provenance.of(state).endedBy(deletion)).build();
    }

    /** The current state as it is put aside for a new content. A move ends the file that it replaces. */
    static BlobState replaced(BlobEdit edit) {
        boolean byMove = edit.visible() != null && edit.attribution() != null && edit.attribution().moveSource() != null;
        return byMove ? ended(edit, edit.current()) : edit.current();
    }

    /** Who and what is behind a change, for its entry in the log. The end of a copy is the work of whoever began it. */
    static Attribution ofChange(BlobEdit edit, BlobCommand command) {
        BlobState after = edit.visibleAfterwards();
        if (command instanceof BlobCommand.EndCopy && after.provenance() != null) {
            MovePeer source = after.isCopyOfMove() ? after.provenance().moveSource() : null;
            return new Attribution(after.provenance().author(), source, null);
        }
        return edit.attribution();
    }
}
