package io.lazuli.storage.workflow.hub;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MailboxPropertyTest {

    private static final int STEPS = 60_000;
    private static final Command COMMAND = Command.getDefaultInstance();

    private final SplittableRandom random = Seeds.random();
    private final Mailbox mailbox = new Mailbox(HubRows.MAIL);
    private final NavigableSet<byte[]> rows = new TreeSet<>(Arrays::compareUnsigned);
    private final NavigableSet<byte[]> untaken = new TreeSet<>(Arrays::compareUnsigned);
    private final Deque<byte[]> inDelivery = new ArrayDeque<>();
    private RowRange wanted;
    private RowPage read;

    @Test
    void eachMailIsTakenOnceAndInOrderWhileTheWindowOverflowsAndIsRefilled() {
        for (int step = 0; step < STEPS; step++) {
            // The mail piles up for a third of the time.
            if (random.nextInt(10) < (step % (STEPS / 2) < STEPS / 6 ? 8 : 1)) {
                byte[] key = HubRows.mail(HubRows.MAIL, random.nextInt(1_000), step);
                rows.add(key);
                untaken.add(key);
                mailbox.add(key, COMMAND);
            } else {
                step();
            }
        }
        for (int step = 0; step < 10 * STEPS && !rows.isEmpty(); step++) {
            step();
        }
        assertEquals(0, rows.size());
    }

    private void step() {
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> Optional.ofNullable(mailbox.takeDue(Long.MAX_VALUE)).ifPresent(mail -> {
                assertArrayEquals(untaken.pollFirst(), mail.key());
                inDelivery.add(mail.key());
            });
            case 3, 4, 5 -> Optional.ofNullable(inDelivery.poll()).ifPresent(this::remove);
            case 6 -> Optional.ofNullable(untaken.ceiling(HubRows.mail(HubRows.MAIL, random.nextInt(4_000), 0)))
                    .ifPresent(this::remove);
            default -> refill();
        }
    }

    private void remove(byte[] key) {
        rows.remove(key);
        untaken.remove(key);
        mailbox.remove(key);
    }

    /** Its beginning, its read and its end are steps of their own. */
    private void refill() {
        if (wanted == null) {
            wanted = mailbox.beginRefill().orElse(null);
        } else if (read == null) {
            Set<byte[]> span = rows.tailSet(wanted.fromInclusive());
            read = new RowPage(span.stream().limit(wanted.maxRows()).map(key -> new Row(key, new byte[0])).toList(),
                    span.size() > wanted.maxRows());
        } else {
            mailbox.refilled(read);
            wanted = null;
            read = null;
        }
    }
}
