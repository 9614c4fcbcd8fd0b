package io.lazuli.storage.chunk.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.SlotStatus.Progress;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SlotBodiesTest {

    private final Random random = new Random(TestSeed.get());

    @Test
    void everyStatusArrivesWholeAndNoPartOfOneIsTaken() throws IOException {
        for (int i = 0; i < 100; i++) {
            List<DiskStatus> disks = Arrays.stream(DiskStatus.State.values()).filter(state -> random.nextBoolean())
                    .map(state -> new DiskStatus(text(), state, text(), text(), random.nextLong(), 2, 3, 4)).toList();
            SlotStatus status = new SlotStatus(disks, random.nextLong(), progress(), progress(), progress());
            byte[] body = SlotBodies.status(status);

            assertEquals(status, Bodies.decode(body, SlotBodies::readStatus));
            assertThrows(ProtocolViolation.class,
                    () -> Bodies.decode(Arrays.copyOf(body, random.nextInt(body.length)), SlotBodies::readStatus));
        }
    }

    @Test
    void everyInventoryArrivesWhole() throws IOException {
        for (int i = 0; i < 100; i++) {
            Map<Integer, SlotDigest> digests = new HashMap<>();
            random.ints(i, 0, Slots.COUNT).forEach(slot -> digests.put(slot, new SlotDigest(1, 2, random.nextLong())));
            SlotPeer.Inventory inventory = new SlotPeer.Inventory(random.nextBoolean(), digests);

            assertEquals(inventory, Bodies.decode(SlotBodies.inventory(inventory), SlotBodies::readInventory));
        }
    }

    private Progress progress() {
        return new Progress(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
    }

    private String text() {
        return random.ints(random.nextInt(20), 0, Character.MAX_CODE_POINT).mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
