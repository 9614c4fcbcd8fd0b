package io.lazuli.storage.partition.directory;

import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.storage.partition.blob.LifecyclePause;
import io.lazuli.storage.partition.properties.ServiceValues;
import java.util.List;

/** The stored form of what is known of a container besides its name and number. Durable format: golden-file tests hold it. */
final class ContainerFormat {

    private ContainerFormat() {}

    static void write(RowWriter out, ContainerState state) {
        LeaseState lease = state.lease();
        out.longs(state.modifiedTicks()).text(state.etag()).number(code(state.publicAccess())).number(state.metadata().size());
        state.metadata().forEach((name, value) -> out.text(name).text(value));
        ServiceValues.write(out, state.policies());
        out.textOrNull(lease.id()).number(lease.durationSeconds()).longs(lease.endsMillis()).flag(lease.breaking()).flag(state.immutabilityMark());
        out.longs(state.deletedMillis()).number(state.retentionDays()).textOrNull(state.version());
        // Only a restore makes pauses, so they are written from FormatLevel.BACKUPS on.
        if (!state.pauses().isEmpty()) {
            out.number(state.pauses().size());
            state.pauses().forEach(pause -> out.longs(pause.fromMillis()).longs(pause.toMillis()));
        }
    }

    static ContainerState read(RowScanner in, String name, long number) {
        return new ContainerState(name, number, in.longs(), in.text(), access(in.number()), in.map(RowScanner::text, RowScanner::text),
                ServiceValues.policies(in), new LeaseState(in.textOrNull(), in.number(), in.longs(), in.flag()), in.flag(),
                in.longs(), in.number(), in.textOrNull(),
                in.hasMore() ? in.list(pause -> new LifecyclePause(pause.longs(), pause.longs())) : List.of());
    }

    private static int code(PublicAccess access) {
        return switch (access) {
            case NONE -> 0;
            case BLOB -> 1;
            case CONTAINER -> 2;
        };
    }

    private static PublicAccess access(int code) {
        return switch (code) {
            case 0 -> PublicAccess.NONE;
            case 1 -> PublicAccess.BLOB;
            case 2 -> PublicAccess.CONTAINER;
            default -> throw new IllegalStateException("no public access has the code " + code);
        };
    }
}
