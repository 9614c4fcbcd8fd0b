package io.lazuli.identity.device;

import io.lazuli.api.ApiJson;
import io.lazuli.identity.directory.DirectoryRows;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.Secret;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The devices of a user are one secret of the directory. Each last use is a ticket, so it changes no revision. It blocks. */
public record DeviceRows(DirectoryRows directory, Tickets tickets) {

    private static final long USE_KEPT_MILLIS = TimeUnit.DAYS.toMillis(730);

    @StoredName("DeviceUse")
    record DeviceUse(long atMillis, long expiresAtMillis) implements Tickets.Ticket {}

    List<Device> of(String userId) {
        return directory.secret(Secret.DEVICES, userId).map(json -> List.of(ApiJson.read(json, Device[].class)))
                .orElse(List.of());
    }

    static void put(Draft draft, String userId, List<Device> devices) {
        if (devices.isEmpty()) {
            draft.deleteSecret(Secret.DEVICES, userId);
        } else {
            draft.putSecret(Secret.DEVICES, userId, FencedRows.text(ApiJson.write(devices)));
        }
    }

    Optional<Long> lastUse(Device device) {
        return tickets.get(DeviceUse.class, device.digest()).map(DeviceUse::atMillis);
    }

    void used(Device device, long nowMillis) {
        tickets.getAndUpdate(DeviceUse.class, device.digest(),
                before -> Optional.of(new DeviceUse(nowMillis, nowMillis + USE_KEPT_MILLIS)));
    }

    void forgetUse(Device device) {
        tickets.take(DeviceUse.class, device.digest());
    }
}
