package io.lazuli.cli.database;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Empty;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Keyboard;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Deletes a database, its archive, or both. */
@Destroys
@Command(name = "delete", description = "Deletes a database. No deployment may name it. Its archive stays until that expires.")
final class DeleteDatabase extends OneDatabase {

    @Option(names = "--purge", description = "Also erase its archive. The database may be deleted already.")
    private boolean purge;

    @Option(names = "--deleted", description = "Only erase the archives of the project's deleted databases of this name. "
            + "A database that has the name now stays.")
    private boolean onlyDeleted;

    @Option(names = {"-y", "--yes"}, description = "Do not ask. It is needed where there is no terminal.")
    private boolean yes;

    @Override
    public Integer call() {
        ArchiveClient archives = archives();
        List<Archive> deleted = !purge && !onlyDeleted ? List.of()
                : Reply.values(archives.list(name())).stream().filter(archive -> archive.deletedAtMillis() != 0).toList();
        if (onlyDeleted) {
            return erase(archives, deleted);
        }
        DatabaseClient client = new DatabaseClient(this);
        if (!deleted.isEmpty()) {
            requireNoLiveOne(client);
            return erase(archives, deleted);
        }
        Database database = client.show(name()).value();
        boolean stays = !purge && archives.of(database).isPresent();
        confirm("Delete database " + name() + " of project " + database.project() + " with all data"
                + (purge ? " and its archive, for good?" : stays ? "? Its archive stays." : "?"),
                "deletes " + name() + " with all its data");
        client.delete(database);
        if (purge) {
            archives.purge(database.project(), name());
        }
        return report("Deleted " + name() + (purge ? " and its archive." : ".") + (!stays ? ""
                : "\nIts archive stays until it expires. 'lazuli database restore " + name() + "' brings it back, and "
                        + "'lazuli database delete " + name() + " --deleted' erases it."));
    }

    /** The archives do not tell, because a live database may have none. */
    private void requireNoLiveOne(DatabaseClient client) {
        if (client.repeat(DatabaseApi.LIST, Empty.INSTANCE).value().databases().stream()
                .anyMatch(database -> database.name().equals(name()))) {
            String command = "'lazuli database delete " + name();
            throw new CliException("nothing was deleted: " + name() + " is the name of a live database and of a deleted one; "
                    + command + " --deleted' erases only the archives of deleted ones; to erase the live one too, run "
                    + command + "' before that");
        }
    }

    private int erase(ArchiveClient archives, List<Archive> deleted) {
        String project = ArchiveClient.ofDeleted(deleted)
                .orElseThrow(() -> new CliException("there is no archive of a deleted database '" + name() + "'")).project();
        confirm("Erase the archive of each deleted database " + name() + " of project " + project + " for good?",
                "erases the archive of the deleted " + name());
        archives.purge(project, name());
        return report("Erased the archive of the deleted " + name() + ".");
    }

    private void confirm(String question, String effect) {
        if (!yes) {
            Keyboard keyboard = Keyboard.find().orElseThrow(
                    () -> new CliException("nothing was deleted: there is no terminal to ask; --yes " + effect));
            if (!keyboard.confirms(question)) {
                throw new CliException("nothing was deleted");
            }
        }
    }

    private int report(String text) {
        if (json()) {
            printJson(ApiJson.object().put("deleted", name()).put("purged", purge || onlyDeleted));
        } else {
            console().print(text);
        }
        return 0;
    }
}
