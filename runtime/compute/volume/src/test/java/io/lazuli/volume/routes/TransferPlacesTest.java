package io.lazuli.volume.routes;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiException;
import org.junit.jupiter.api.Test;

class TransferPlacesTest {

    @Test
    void oneProjectLeavesPlacesForOthers() {
        TransferPlaces places = new TransferPlaces(2);
        places.take("red");
        assertThrows(ApiException.class, () -> places.take("red"));
        places.take("blue");
        assertThrows(ApiException.class, () -> places.take("green"));
        places.release("red");
        places.take("red");
    }
}
