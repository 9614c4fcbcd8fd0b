package io.lazuli.database.watch;

import io.lazuli.api.ApiJson;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Room;
import java.util.ArrayList;
import java.util.List;

/** Decides what is a trouble of a database, and words it for the console, the doctor and the status alike. Pure. */
final class DatabaseTroubles {

    private DatabaseTroubles() {}

    /** The gravest first. That one has the supervisor's own sentences as its cause. */
    static List<Trouble> of(String name, DatabaseStatus status) {
        String show = "see its copies with 'lazuli database show " + name + "'";
        List<Trouble> found = new ArrayList<>();
        if (status.health() == DatabaseStatus.Health.WAITING) {
            found.add(trouble(name, "waits and does not serve", "its clients cannot write",
                    show + ", and start the nodes that it waits for"));
        }
        if (status.room() != Room.AMPLE) {
            found.add(trouble(name, "is read-only for lack of room", "its clients can read, but their writes fail",
                    "make room on the disks of its nodes, or drop or truncate tables after BEGIN READ WRITE"));
        }
        if (status.health() == DatabaseStatus.Health.DEGRADED) {
            found.add(trouble(name, "serves with too few copies", "it may stop serving if another node fails",
                    show + ", and start the nodes that are away. A copy that is being made or rewound needs no help"));
        }
        if (found.isEmpty() && !status.problems().isEmpty()) {
            found.add(status.serves() ? trouble(name, "has a problem", "it serves for now", show)
                    : trouble(name, "does not serve yet", "its clients wait", show));
        }
        if (!found.isEmpty()) {
            found.set(0, found.getFirst().withCause(String.join(" ", status.problems())));
        }
        return List.copyOf(found);
    }

    static List<Trouble> of(Archive archive) {
        String name = archive.database();
        List<Trouble> found = new ArrayList<>();
        if (!archive.failure().isEmpty()) {
            found.add(trouble(name, "has an archive that fails", "its newest times cannot be restored, and a gap may stay",
                    "remove the cause, and the archive goes on by itself. 'lazuli database show " + name
                            + "' prints the times that can be restored").withCause(archive.failure()));
        }
        if (!archive.testFailure().isEmpty()) {
            found.add(trouble(name, "has failed its test restore", "its archive or its own data may be damaged",
                    "run 'lazuli backup' now and keep the earlier backups. Then try 'lazuli database copy' on it")
                    .withCause(archive.testFailure()));
        }
        return List.copyOf(found);
    }

    private static Trouble trouble(String name, String problem, String consequence, String remedy) {
        return new Trouble(ApiJson.word(TroubleApi.Kind.DATABASE), null, null, null, name, 1, null,
                "the database " + name + " " + problem, "", consequence, remedy);
    }
}
