package io.lazuli.cli.database;

import io.lazuli.api.ApiJson;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Keyboard;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Deletes a database, its archive, or both. */
@Destroys
@Command(name = "delete", description = "Deletes a database. No deployment may name it. Its archive stays until that expires.")
final class DeleteDatabase extends OneDatabase {

    @Option(names = "--purge", description = "Also erase its archive, and those of the project's deleted databases of this name. "
            + "The database may be deleted already.")
    private boolean purge;

    @Option(names = {"-y", "--yes"}, description = "Do not ask. It is needed where there is no terminal.")
    private boolean yes;

    @Override
    public Integer call() {
        ArchiveClient archives = archives();
        Optional<Archive> deleted = purge ? ArchiveClient.ofDeleted(Reply.values(archives.list(name()))) : Optional.empty();
        if (deleted.isPresent()) {
            confirm("Erase the archive of the deleted database " + name() + " of project " + deleted.get().project()
                    + " for good?", "erases the archive of " + name());
            archives.purge(deleted.get().project(), name());
            return report("Erased the archive of " + name() + ".");
        }
        DatabaseClient client = new DatabaseClient(this);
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
                        + "'lazuli database delete " + name() + " --purge' erases it."));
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
            printJson(ApiJson.object().put("deleted", name()).put("purged", purge));
        } else {
            console().print(text);
        }
        return 0;
    }
}
