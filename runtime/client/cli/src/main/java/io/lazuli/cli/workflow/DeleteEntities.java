package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.api.workflow.DurableEntityApi.EntitySummary;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Destroys
@Command(name = "delete", description = {
    "Deletes the state and the waiting operations of one or many durable entities that are not locked.",
    "Waiting calls fail. Scheduled signals stay."})
final class DeleteEntities extends DurableEntityCommand.EntityCall {

    private static final int MAX_PARALLEL = 16;
    private static final int MAX_SHOWN_REFUSALS = 10;
    private static final int MAX_SHOWN_NAMES = 8;
    /** Their ids are in memory, so that only those are deleted that were counted. */
    private static final int MAX_SELECTED = 200_000;

    @Parameters(arity = "0..1", paramLabel = "ID", description = "The entity's id: @NAME@KEY, or NAME@KEY.")
    private String id;

    @Option(names = "--name", paramLabel = "NAME", description = "All of this name, in any letter case.")
    private String name;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "All whose ids begin so, such as @account@eu-.")
    private String prefix;

    @Mixin
    private Confirmation confirmation;

    private int deleted;
    private int refused;
    private final List<String> refusals = new ArrayList<>();

    /** @param more whether further ones may match */
    private record Selection(List<String> ids, Set<String> names, long withState, long waitingOperations, boolean more) {}

    /** What {@code --json} prints for many. */
    record Report(int selected, int deleted, int refused, List<String> refusedExamples, boolean more) {}

    @Override
    void run() {
        List<String> given = Stream.of(id, name, prefix).filter(Objects::nonNull).toList();
        // An unset variable of a script must not select the whole hub.
        if (given.size() != 1 || given.getFirst().matches("@?")) {
            throw new CliException("name one entity by its id, or many with either --name or --prefix; none may be empty");
        }
        if (id == null) {
            deleteMany(select());
            return;
        }
        confirmation.require(() -> {
            EntitySummary found = cloud().call(DurableEntityApi.SHOW, entity(id)).entity();
            return "delete the durable entity " + found.id() + " of the hub " + hub() + ", with its state and "
                    + DurableEntityText.operations(found.waitingOperations());
        });
        tell(cloud().ask(DurableEntityApi.DELETE, entity(id)), done -> "Deleted " + id + ".");
    }

    private Selection select() {
        List<String> ids = new ArrayList<>();
        Set<String> names = new TreeSet<>();
        long withState = 0;
        long operations = 0;
        String marker = null;
        do {
            DurableEntityApi.EntityPage page = cloud().call(DurableEntityApi.LIST,
                    new DurableEntityApi.ListEntities(account(), hub(), name, prefix, null, null, WorkflowApi.MAX_PAGE, marker));
            for (EntitySummary entity : page.entities()) {
                ids.add(entity.id());
                names.add(entity.name());
                withState += entity.stateBytes() == null ? 0 : 1;
                operations += entity.waitingOperations();
            }
            marker = page.nextMarker();
        } while (marker != null && ids.size() < MAX_SELECTED);
        return new Selection(ids, names, withState, operations, marker != null);
    }

    private void deleteMany(Selection selection) {
        List<String> ids = selection.ids();
        if (!ids.isEmpty()) {
            confirmation.require(() -> "delete " + ids.size() + (ids.size() == 1 ? " durable entity" : " durable entities")
                    + " of the hub " + hub() + " (" + selection.withState() + " with state, "
                    + DurableEntityText.operations(selection.waitingOperations()) + "), " + named(selection.names()));
        }
        deleteAll(ids);
        if (json) {
            printJson(new Report(ids.size(), deleted, refused, refusals, selection.more()));
        } else {
            console().print(ids.isEmpty() ? "Nothing was done: no durable entity matches."
                    : "Deleted: " + deleted + ". Refused: " + refused + ".");
            refusals.forEach(reason -> console().print(Console.plain("Refused: " + reason)));
        }
        if (selection.more()) {
            throw new CliException("more than " + MAX_SELECTED + " entities match; repeat the command for the rest");
        }
        if (refused > 0) {
            throw new CliException("the hub has refused " + refused + " of " + ids.size());
        }
    }

    /** The prefix {@code @cart} also selects the name {@code cartoon}, which a count alone would hide. */
    static String named(Set<String> names) {
        return names.stream().limit(MAX_SHOWN_NAMES).collect(Collectors.joining("', '", "named '", "'"))
                + (names.size() > MAX_SHOWN_NAMES ? " and " + (names.size() - MAX_SHOWN_NAMES) + " more" : "");
    }

    private void deleteAll(List<String> ids) {
        try (ExecutorService threads = Executors.newFixedThreadPool(MAX_PARALLEL)) {
            for (int from = 0; from < ids.size(); from += MAX_PARALLEL) {
                if (from > 0) {
                    console().progress(from + " of " + ids.size());
                }
                ids.subList(from, Math.min(ids.size(), from + MAX_PARALLEL)).stream().map(this::entity)
                        .map(entity -> CompletableFuture.supplyAsync(() -> delete(entity), threads)).toList()
                        .forEach(outcome -> count(outcome.join()));
            }
        } catch (CompletionException e) {
            throw new CliException(e.getCause().getMessage() + "; at least " + deleted + " of " + ids.size()
                    + " are deleted. Repeat the command for the rest");
        }
    }

    /** Returns why it was refused. One that has gone meanwhile counts as deleted. */
    private Optional<String> delete(DurableEntityApi.OfEntity entity) {
        try {
            Patience.patiently(() -> cloud().call(DurableEntityApi.DELETE, entity));
            return Optional.empty();
        } catch (AdminException e) {
            return switch (e.code()) {
                case "EntityNotFound" -> Optional.empty();
                case "WrongStatus" -> Optional.of(e.getMessage());
                default -> throw e;
            };
        }
    }

    private void count(Optional<String> refusal) {
        if (refusal.isEmpty()) {
            deleted++;
        } else if (++refused <= MAX_SHOWN_REFUSALS) {
            refusals.add(refusal.get());
        }
    }

    private DurableEntityApi.OfEntity entity(String entityId) {
        return new DurableEntityApi.OfEntity(account(), hub(), entityId);
    }
}
