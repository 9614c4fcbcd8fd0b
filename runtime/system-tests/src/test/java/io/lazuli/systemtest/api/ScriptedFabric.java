package io.lazuli.systemtest.api;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.entity.EntityOperations;
import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.AddedJobService;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.FabricService.RoleInfo;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.JobInfo;
import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.api.RoleScaling;
import io.lazuli.fabric.api.ScaleDecision;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.state.ReminderRows;
import io.lazuli.fabric.state.ShardKeys;
import io.lazuli.fabric.state.StoredKey;
import io.lazuli.gateway.LoggedRequest;
import io.lazuli.gateway.feed.CloudRequestLog;
import io.lazuli.gateway.routes.GatewayView;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.role.EntityException;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.storage.journal.RoleJournal;
import io.lazuli.storage.journal.StoredEvent;
import io.lazuli.storage.journal.StoredPayload;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.Reply.Result;
import io.lazuli.systemtest.api.Script.Reply;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Deployments and what belongs to them, with every form of answer. Names choose the form, such as {@code fail-route-taken}. */
record ScriptedFabric(Script script) {

    private static final InstanceKey WEB_0 = InstanceKey.parse("shop/web/0");
    private static final List<Route> ROUTES = List.of(Route.parse("shop.example/cart"));
    private static final DeploymentInfo SHOP = new DeploymentInfo("shop", "ab12", 1_700_000_000_000L, false, List.of(
            new RoleInfo("web", RoleKind.WEB, 3, 2, ROUTES), new RoleInfo("counter", RoleKind.WORKER, 1, 1),
            new RoleInfo("cart", RoleKind.ENTITY, 2, 0, ROUTES)));
    private static final DeploymentInfo RESTORED =
            new DeploymentInfo("restored", "cd34", 5, true, List.of(), true, List.of("web.password"));
    private static final DeploymentInfo SCALED = new DeploymentInfo("scaled", "ef56", 6, false, List.of(
            new RoleInfo("web", RoleKind.WEB, 4, 1, List.of(), "", Optional.of(new RoleScaling(
                    new ScaleRule(0, 10, 0, "", 20, 0, 0, "", "UTC", 300_000), RoleScaling.Mode.FOLLOWING,
                    List.of(new ScaleDecision(7, "web", 1, 4, "75 requests under way", 9))))),
            new RoleInfo("mail", RoleKind.WORKER, 2, 2, List.of(), "", Optional.of(new RoleScaling(
                    new ScaleRule(1, 5, 100, "letters", 0, 50, 70, "Mon-Fri 08:00-18:00 = 3", "Europe/Berlin", 60_000),
                    RoleScaling.Mode.PAUSED, List.of())))));
    private static final RunInfo LOST = new RunInfo(
            "report", 7, new RunCause(JobService.Trigger.SCHEDULE, "", List.of(), 2, 100, 3), 1,
            new RunResult(RunResult.State.FAILED, 3, "gone"), Optional.of("node-1"), 200, 300, 8);
    private static final RunInfo WAITING = new RunInfo(
            "report", 8, new RunCause(JobService.Trigger.MANUAL, "r", List.of("a b"), 2, 400, 0), 2,
            RunResult.of(RunResult.State.PENDING, ""), Optional.empty(), 0, 0, 0);

    FabricService fabric() {
        Map<String, Object> replies = new HashMap<>(Map.of(
                "updates", updates(), "jobs", jobs(), "deployments", List.of(SHOP, RESTORED), "scale", SHOP,
                "deploy", (Reply) given -> deployment(given[0]), "deployment", (Reply) given -> deployment(given[0]),
                "remove", (Reply) given -> choice(StoredState.Fate.class, given[0], StoredState.Fate.NONE),
                "readLog", (Reply) given -> new FabricService.LogText((InstanceKey) given[0], 12, "hello \"wörld\" 😀\n"),
                "instances", List.of(
                        new InstanceInfo(WEB_0, Optional.of("node-1"), Optional.of(4_711L), InstancePhase.CYCLING, 2, 8, "boom")
                                .ofVersion(3, false),
                        new InstanceInfo(InstanceKey.parse("shop/web/1"), Optional.empty(), Optional.empty(),
                                InstancePhase.PENDING, 0, 0, "no room"),
                        new InstanceInfo(WEB_0, Optional.of("node-2"), Optional.of(5L), InstancePhase.CYCLING, 0, 9, "")
                                .ofVersion(4, true))));
        replies.putAll(Map.of("restartRoles", 5, "hasStoredState", true));
        replies.putAll(Map.of(
                "rebalance", new Rebalancing(3, Rebalancing.State.MOVING, "shop/web/0 moves from node-1 to node-2", List.of(),
                        List.of()),
                "rebalancing", new Rebalancing(3, Rebalancing.State.IDLE, "", List.of(
                        new Rebalancing.Move(WEB_0, "node-1", "node-2", "node-1 ran 3 instances, node-2 ran 0", 9, "")),
                        List.of(new Rebalancing.Staying("shop/counter", "it has 'rebalance = false'")))));
        replies.put("addedJobs", addedJobs());
        return script.fake(FabricService.class, replies);
    }

    private static DeploymentInfo deployment(Object name) {
        if (name.equals("bug")) {
            throw new IllegalStateException("a detail that no client may see");
        }
        if (name.toString().startsWith("fail-")) {
            throw new FabricException(choice(FabricErrorCode.class, name.toString().substring(5), null), "because");
        }
        return name.equals("restored") ? RESTORED : name.equals("scaled") ? SCALED : SHOP;
    }

    private static <E extends Enum<E>> E choice(Class<E> type, Object name, E otherwise) {
        return Stream.of(type.getEnumConstants()).filter(one -> one.name().replace('_', '-').equalsIgnoreCase(name.toString()))
                .findFirst().orElse(otherwise);
    }

    private UpdateService updates() {
        Reply accepted = given ->
                new UpdateService.Accepted(choice(UpdateService.Effect.class, given[0], UpdateService.Effect.UPDATING), 2);
        UpdateService.History busy = new UpdateService.History(
                2, 3, List.of(new WebRoleInfo("shop", "web", ROUTES, "").asStaged()),
                Optional.of(new UpdateService.Progress(
                        4, UpdateStage.PAUSED, 1, List.of(new UpdateService.Step(0, List.of(WEB_0))))),
                List.of(new HistoryEntry(4, HistoryEntry.Cause.ROLLBACK, "ab12",
                        new Overrides(Map.of("web.settings.password", "secret", "web.instances", "3"), true), List.of("r"), 9,
                        HistoryEntry.Outcome.FAILED, "not ready")));
        UpdateService.History calm = new UpdateService.History(1, 0, List.of(), Optional.empty(), List.of());
        UpdateService.Config config = new UpdateService.Config(2, List.of(
                new UpdateService.Setting("web", "DB", UpdateService.Source.ROLE, "", Optional.of(new SecretRef("db", 1))),
                new UpdateService.Setting("web", "color", UpdateService.Source.PACKAGE, "red", Optional.empty()),
                new UpdateService.Setting("web", "password", UpdateService.Source.DEPLOYMENT, "hunter2", Optional.empty())),
                Map.of("db", 2), Map.of());
        Map<String, Object> replies = new HashMap<>(Map.of(
                "secretsOfRun", Map.of("DB", new SecretRef("db", 2)),
                "deploy", accepted, "set", accepted, "rollBack", accepted, "swap", accepted, "resume", accepted, "nameOf", "shop",
                "history", (Reply) given -> given[0].equals("shop") ? busy : calm,
                "diff", new UpdateService.Comparison(List.of(
                        new UpdateService.Difference("web.instances", Optional.of("1"), Optional.empty(), false),
                        new UpdateService.Difference("web.memory", Optional.empty(), Optional.of("512"), true)), List.of())));
        replies.put("settableKeys", List.of("health"));
        replies.put("losses", new ConfigApi.Losses(List.of(new ConfigApi.Loss("web", "data/", "--volume data keeps it")), false));
        replies.put("commandLosses",
                new ConfigApi.Losses(List.of(new ConfigApi.Loss("web", "data/", "--volume data keeps it")), false,
                        List.of("web/1"), null));
        replies.put("nodeLosses", new ConfigApi.Losses(List.of(), true));
        replies.put("followRule", accepted);
        replies.put("config", (Reply) given -> !given[0].equals("scaled") ? config
                : new UpdateService.Config(2, List.of(), Map.of(), Map.of("web", Map.of("scale.cpu-percent", "50"))));
        return script.fake(UpdateService.class, replies);
    }

    private AddedJobService addedJobs() {
        return script.fake(AddedJobService.class, Map.of("remove", List.of(8), "add", (Reply) given -> {
            AddedJob job = ((AddedJob) given[1]).withRole("web");
            return new JobInfo(job.name(), job.options(), false, 400, false, Optional.of(job), Optional.empty());
        }));
    }

    private JobService jobs() {
        return script.fake(JobService.class, Map.of(
                "start", WAITING, "stop", LOST, "read", new JobService.RunPage(LOST, "hello", 15, true),
                "list", new JobService.JobList(List.of(
                        new JobInfo("report", new JobOptions("@daily", "UTC", 1, true, 500), false, 400, true),
                        new JobInfo("migrate", new JobOptions("", "UTC", 0, false, 0), true, 0, false)),
                        List.of(LOST, WAITING))));
    }

    /** Checks packages as a node does. */
    PackageSource packages() {
        Map<String, PackageManifest> stored = new ConcurrentHashMap<>();
        return script.fake(PackageSource.class, Map.of(
                "store", (Reply) given -> {
                    stored.put(FileDigest.of((Path) given[0]), RolePackage.read((Path) given[0]));
                    return FileDigest.of((Path) given[0]);
                },
                "keep", (Reply) given -> stored.containsKey((String) given[0]),
                "manifest", (Reply) given -> Optional.ofNullable(stored.get((String) given[0]))
                        .orElseThrow(() -> new IllegalStateException("no such blob"))));
    }

    /** The node is ready only when it is first asked. */
    GatewayView gateways() {
        Iterator<Optional<String>> obstacles =
                Stream.iterate(Optional.<String>empty(), any -> Optional.of("this node is drained")).iterator();
        return script.fake(GatewayView.class, Map.of(
                "obstacle", (Reply) given -> obstacles.next(),
                "urls", (Reply) given -> Stream.concat(
                        Stream.of(((WebRoleInfo) given[0]).label() + ".localhost/"), ((WebRoleInfo) given[0]).routes().stream())
                        .map(address -> "http://" + address).toList(),
                "requests", new CloudRequestLog.Page(List.of(new LoggedRequest(1, "GET", "/a", 200, 30, "web", "web/0", "id-1")),
                        new TreeMap<>(Map.of("node-1", 7L, "node-2", -1L)), 1)));
    }

    EntityOperations entities() {
        return script.fake(EntityOperations.class, Map.of(
                "role", (Reply) given -> new CallableRole(deployment(given[0]).name(), (String) given[1],
                        given[1].equals("actor") ? RoleKind.ACTOR : RoleKind.ENTITY, 1, 1, 1, "ab12",
                        given[1].equals("cart") ? "Show" : ""),
                "list", new EntityOperations.Listing(
                        5, 1, List.of(new EntityOperations.LiveKey("anna", true, "node-1", 0, 2, 30, "boom"))),
                "stored", (Reply) given -> stored(given[1]),
                "ask", (Reply) given -> Optional.ofNullable(choice(EntityException.Reason.class, given[1], null))
                        .map(reason -> Result.failed(reason, "because"))
                        .orElse(Result.of("{\"total\":0.10}".getBytes(StandardCharsets.UTF_8)))));
    }

    private static StoredKey stored(Object key) {
        if (key.equals("unavailable")) {
            throw new StoreUnavailableException("no leader", true);
        }
        byte[] json = "{\"price\":0.10}".getBytes(StandardCharsets.UTF_8);
        StoredPayload payload = new StoredPayload(JournalEntry.Payload.JSON, "shop.Cart$Added", json);
        RoleJournal.Numbered event = new RoleJournal.Numbered(
                7, new StoredEvent(1_700_000_000_000L, "writer", "", List.of(), payload, Optional.empty()));
        return !key.equals("anna") ? StoredKey.EMPTY : new StoredKey(new RoleJournal.Page(List.of(event), true),
                List.of(new ReminderRows.Reminder(new ShardKeys.Due(1_700_000_030_000L, "anna", "pay"), 2, json)), true);
    }
}
