package io.lazuli.database.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class JobTest {

    private static final List<Piece> PIECES = List.of(new Piece(0, new byte[3], List.of()), new Piece(3, new byte[2], List.of()),
            new Piece(5, new byte[0], List.of("work_mem=8MB")));

    @Test
    void aRepeatedReadGivesTheSamePiece() {
        Job job = Job.start("dump", dump -> PIECES.forEach(dump::give));
        for (Piece piece : PIECES) {
            assertEquals(List.of(piece, piece), List.of(job.read(piece.offset()), job.read(piece.offset())));
        }
    }

    @Test
    void aRepeatedWriteIsLoadedOnce() {
        List<Piece> loaded = new CopyOnWriteArrayList<>();
        Job job = Job.start("load", load -> PIECES.forEach(each -> loaded.add(load.take())));
        for (int count : List.of(1, 2, 2, 3, 3)) {
            PIECES.subList(0, count).forEach(job::write);
        }
        assertEquals(PIECES, loaded);
    }

    @Test
    void aLoadRefusesAnEndThatComesTooEarly() {
        Job job = Job.start("load", load -> PIECES.forEach(each -> load.take()));
        job.write(PIECES.getFirst());
        assertEquals(Reason.FAILED, assertThrows(BackupException.class, () -> job.write(PIECES.getLast())).reason());
        job.cancel();
    }

    @Test
    void aDumpThatFailsHasNoEnd() {
        Job job = Job.start("dump", dump -> {
            dump.give(PIECES.getFirst());
            throw new IOException("the server\n\thas ended");
        });
        assertEquals("the server has ended",
                assertThrows(BackupException.class, () -> job.read(job.read(0).endOffset())).getMessage());
    }
}
