package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.link.NodeServices;
import io.lazuli.host.packages.OwnSystemClassLoader;
import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.support.link.Reply;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.pekko.Version;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs roles with {@code actor-system = own} in real role hosts. */
@Tag(Area.ROLES)
@Timeout(300)
class OwnActorSystemTest extends AgentFixture {

    private static final long STOP_TIMEOUT_MILLIS = 60_000;

    private static final String APPLICATION = """
            shop.url = ${SHOP_URL}
            shop.own = application
            jdbc { type = Dispatcher, executor = thread-pool-executor }
            pekko.actor.provider = cluster
            pekko.daemonic = true
            pekko.log-config-on-start = on
            pekko.actor.serialization-bindings."java.lang.String" = java
            pekko.persistence.journal.plugin = pekko.persistence.journal.inmem
            pekko.persistence.journal.auto-start-journals += ${?JOURNAL}
            pekko.persistence.snapshot-store-plugin-fallback.snapshot-is-optional = on
            lazuli.role.events.others = mine
            """;

    /** Stands for a library such as Pekko HTTP. Its task needs a class that is first loaded while the system ends. */
    private static final String LIBRARY = """
            package org.apache.pekko.example;
            import org.apache.pekko.actor.*;
            public class Pool extends AbstractExtensionId<Pool.Started> {
                public static class Started implements Extension {}
                public Started createExtension(ExtendedActorSystem system) {
                    if (Boolean.getBoolean("unlinked")) throw new NoClassDefFoundError("org/apache/pekko/parsing/Rule");
                    system.systemActorOf(Props.empty().withDispatcher("pekko.io.pinned-dispatcher"), "pool-master");
                    system.registerOnTermination(() -> System.out.println(new Object() {
                        public String toString() { return "the pool has closed"; }
                    }));
                    return new Started();
                }
            }""";

    private static final String SHOP = """
            package t;
            import com.typesafe.config.*;
            import io.lazuli.role.*;
            import java.lang.ref.WeakReference;
            import java.util.*;
            import java.util.concurrent.locks.LockSupport;
            import org.apache.pekko.actor.typed.*;
            import org.apache.pekko.actor.typed.javadsl.*;
            import org.apache.pekko.stream.javadsl.Source;
            public class Shop extends org.apache.pekko.example.Base implements ActorRole<String> {
                public Behavior<String> behavior(RoleContext role) {
                    String mode = role.setting("mode").equals("cycle") ? nextMode() : role.setting("mode");
                    return Behaviors.setup(context -> {
                        ActorSystem<Void> system = context.getSystem();
                        Config config = system.settings().config();
                        switch (mode) {
                            case "report" -> Source.single(role.index()).runForeach(index -> system.dispatchers()
                                    .lookup(DispatcherSelector.fromConfig("jdbc")).execute(() -> System.out.println(List.of(
                                            index, config.getString("shop.url"), ConfigFactory.load().getString("shop.url"),
                                            config.getString("shop.own"), config.getString("shop.library"),
                                            config.getInt("pekko.actor.default-dispatcher.throughput"),
                                            Thread.currentThread().getName().contains("jdbc"),
                                            Thread.currentThread().getContextClassLoader() == Shop.class.getClassLoader(),
                                            org.reactivestreams.Publisher.class.getClassLoader()
                                                    == Source.class.getClassLoader()))), system);
                            case "throw" -> throw new IllegalStateException("asked for");
                            case "terminate" -> system.terminate();
                            case "fatal" -> context.spawnAnonymous(Behaviors.setup(child -> {
                                throw new NoClassDefFoundError("org/apache/pekko/cluster/typed/Cluster");
                            }));
                            case "block" -> {
                                system.systemActorOf(Behaviors.setup(blocked -> {
                                    system.terminate();
                                    while (true) LockSupport.park();
                                }), "blocked", Props.empty());
                            }
                            default -> { }
                        }
                        return Behaviors.receiveMessage(message -> {
                            System.out.println("the shop got " + message);
                            if (!mode.equals("farewell")) return Behaviors.stopped();
                            system.terminate();
                            return Behaviors.same();
                        });
                    });
                }

                public String stopMessage() {
                    return "goodbye";
                }

                /** The system properties outlive a run. Twenty runs end in four ways, and the next one looks what is left. */
                @SuppressWarnings("unchecked")
                static String nextMode() {
                    List<WeakReference<ClassLoader>> loaders = (List<WeakReference<ClassLoader>>)
                            System.getProperties().computeIfAbsent("loaders", key -> new ArrayList<>());
                    int run = loaders.size();
                    String mode = run == 20 ? "idle"
                            : List.of("throw", "terminate", "dispatcher", "unlinked").get(run % 4);
                    System.setProperty("pekko.actor.default-dispatcher.type",
                            mode.equals("dispatcher") ? "missing" : "Dispatcher");
                    System.setProperty("unlinked", "" + mode.equals("unlinked"));
                    ConfigFactory.invalidateCaches();
                    while (run == 20 && (loaders.stream().anyMatch(loader -> !loader.refersTo(null))
                            || Thread.getAllStackTraces().keySet().stream().anyMatch(t -> t.getName().startsWith("roles-")))) {
                        System.gc();
                        LockSupport.parkNanos(100_000_000);
                    }
                    loaders.add(new WeakReference<>(Shop.class.getClassLoader()));
                    return mode;
                }
            }""";

    private static final String CART = """
            package t;
            import io.lazuli.role.*;
            import org.apache.pekko.actor.typed.*;
            public class Cart implements EntityRole<Cart.Add> {
                public record Add() {}
                public Behavior<Add> behavior(EntityContext<Add> context) {
                    return org.apache.pekko.actor.typed.javadsl.Behaviors.empty();
                }
            }""";

    @TempDir
    static Path shared;
    private static Path jar;
    private static String digest;

    @BeforeAll
    static void buildRoles() throws Exception {
        jar = packageOf("actor-system = own").write(shared.resolve("roles.jar"));
        digest = digestOf(jar);
    }

    private static RoleJarBuilder packageOf(String key) throws IOException {
        RoleJarBuilder library = new RoleJarBuilder().source("org.apache.pekko.example.Pool", LIBRARY)
                .entry("org/reactivestreams/Publisher.class", bytes("not the cloud's"))
                .entry("version.conf", bytes("pekko.version = 1.0.1"))
                .entry("reference.conf", bytes("""
                        pekko.library-extensions += org.apache.pekko.example.Pool
                        pekko.actor.default-dispatcher.throughput = 99
                        shop { own = library, library = ${pekko.stream.materializer.max-input-buffer-size} }
                        """));
        return new RoleJarBuilder().conf("roles.shop { kind = actor, class = t.Shop, " + key + " }")
                .source("t.Shop", SHOP).source("t.Cart", CART)
                .source("org.apache.pekko.example.Base", "package org.apache.pekko.example; public class Base {}")
                .entry("application.conf", bytes(APPLICATION)).entry("lib/pool-pekko-stream_2.13.jar", library.bytes())
                .entry("lib/pekko-actor_2.13-1.0.1.jar", olderModule("pekko-actor", "1.0.1"))
                .entry("lib/org.apache.pekko.pekko-stream_2.13.jar", olderModule("pekko-stream", "1.1.0"));
    }

    private static byte[] olderModule(String name, String version) throws IOException {
        return new RoleJarBuilder().entry("META-INF/MANIFEST.MF", bytes("""
                Implementation-Title: %s
                Implementation-Version: %s
                Implementation-Vendor-Id: org.apache.pekko
                """.formatted(name, version))).bytes();
    }

    @Override
    Path jar() {
        return jar;
    }

    @Override
    String digest() {
        return digest;
    }

    @Override
    NodeServices services() {
        return (instance, link) -> request -> CompletableFuture.completedFuture(Reply.DONE);
    }

    @Test
    void eachInstanceHasASystemWithThePackagesLibrariesAndSettings() {
        assign(1, shop(0, "report"), shop(1, "report"));

        awaitLog("d/shop/0", log -> log.contains("[0, http://shop, http://shop, application, 16, 5, true, true, true]"));
        awaitLog("d/shop/1", log -> log.contains("[1, http://shop, http://shop, application, 16, 5, true, true, true]"));
        awaitLog("d/shop/1", log -> log.contains("overrides these keys of application.conf: lazuli.role.events.others, "
                + "pekko.actor.provider, pekko.actor.serialization-bindings.\"java.lang.String\", "
                + "pekko.log-config-on-start, pekko.persistence.journal.plugin, "
                + "pekko.persistence.snapshot-store-plugin-fallback.snapshot-is-optional\n") && !log.contains("SHOP_URL"));
        InstanceStatus staying = ready("d/shop/0");

        assign(1, shop(0, "report"));

        awaitGone("d/shop/1");
        awaitLog("d/shop/1", log -> log.contains("the pool has closed"));
        assertEquals(staying.pid(), ready("d/shop/0").pid());
        awaitLog("d/shop/0", log -> !log.contains("the pool has closed"));
    }

    @Test
    void theSystemOfAnEntityRoleEndsWithItsRun() {
        assign(1, spec("d/cart/0", RoleKind.ENTITY, "t.Cart", Map.of("SHOP_URL", "x"), STOP_TIMEOUT_MILLIS));
        ready("d/cart/0");

        assign(1);

        awaitGone("d/cart/0");
        awaitLog("d/cart/0", log -> log.contains("the pool has closed") && !log.contains("ERROR"));
        awaitLog("d/cart/0", log -> !log.contains("Slf4jLogger") && !log.contains("CoordinatedShutdown"));
    }

    @Test
    void anActorThatTerminatesTheSystemAtItsStopMessageGetsThatOnce() {
        assign(1, shop(0, "farewell"));
        ready("d/shop/0");

        assign(1);

        awaitGone("d/shop/0");
        awaitLog("d/shop/0", log -> log.contains("the pool has closed") && log.split("the shop got goodbye").length == 2);
    }

    @Test
    void aBrokenConfigurationFailsTheStartWithItsCause() {
        assign(1, spec("d/shop/0", RoleKind.ACTOR, "t.Shop", Map.of("mode", "idle"), STOP_TIMEOUT_MILLIS),
                spec("d/cart/0", RoleKind.ENTITY, "t.Cart", Map.of("SHOP_URL", "x", "JOURNAL", "gone"), STOP_TIMEOUT_MILLIS));

        await("d/shop/0", status -> status.lastError().matches(".*cannot start.*application.conf: 1: .*\\$\\{SHOP_URL}"));
        await("d/cart/0", status -> status.lastError().matches(".*cannot start.*\\[gone].*"));
    }

    @Test
    void twentyRestartsLeakNoThreadsOrClassLoadersHoweverTheRunsEnd() {
        assign(1, shop(0, "cycle"));

        assertEquals(20, await("d/shop/0", status -> status.state() == InstanceState.READY && status.restartCount() >= 20)
                .restartCount());
        for (String end : List.of("[asked for]", "has terminated the actor system",
                "type [missing]", "put its jar into the package's lib/")) {
            awaitLog("d/shop/0", log -> log.contains(end));
        }
    }

    @Test
    void aSystemThatDoesNotStopEndsItsRoleHost() {
        assign(1, spec("d/shop/0", RoleKind.ACTOR, "t.Shop", Map.of("SHOP_URL", "x", "mode", "block"), 500));

        await("d/shop/0", status -> status.lastError().contains("has ended its role host"));
    }

    @Test
    void aFatalErrorOfAChildEndsTheRoleHostAtOnceAndIsNamed() {
        assign(1, spec("d/shop/0", RoleKind.ACTOR, "t.Shop", Map.of("SHOP_URL", "x", "mode", "fatal"), NEVER_MILLIS));

        await("d/shop/0", status -> status.lastError().matches(".*its role host: a role cannot use Pekko Cluster.*Cluster"));
    }

    @Test
    void onlyARoleWithTheKeyMayExtendAClassOfAPekkoLibrary() throws Exception {
        assertTrue(RolePackage.read(jar).roles().getFirst().options().ownActorSystem());

        Path without = packageOf("").write(shared.resolve("without.jar"));
        String refusal = assertThrows(InvalidPackageException.class, () -> RolePackage.read(without)).getMessage();
        assertTrue(refusal.contains("org/apache/pekko/example/Base"), refusal);
    }

    @Test
    void theManualListsTheModulesOfPekkoThatARoleHostHas() throws IOException {
        assign(1, shop(0, "idle"));
        String command = Files.readString(Path.of("/proc/" + ready("d/shop/0").pid() + "/cmdline"));
        String manual = Files.readString(Path.of("../../docs/applications/actor-systems.md"));
        String listed = manual.substring(manual.indexOf("## Modules"), manual.indexOf("## application.conf"));

        assertEquals(OwnSystemClassLoader.PEKKO_MODULES, found("(pekko-[a-z0-9-]+)_2.13-" + Version.current() + ".jar", command));
        assertEquals(OwnSystemClassLoader.PEKKO_MODULES, found("`(pekko-[a-z0-9-]+)`", listed));
        assertTrue(listed.contains("Pekko " + Version.current() + " "), listed);
        assertFalse(found("(ssl-config-core)", command).isEmpty(), command);
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(result -> result.group(1)).distinct().sorted().toList();
    }

    private InstanceStatus ready(String key) {
        return await(key, status -> status.state() == InstanceState.READY);
    }

    private static InstanceSpec shop(int index, String mode) {
        return spec("d/shop/" + index, RoleKind.ACTOR, "t.Shop", Map.of("SHOP_URL", "http://shop", "mode", mode),
                STOP_TIMEOUT_MILLIS);
    }

    private static InstanceSpec spec(
            String key, RoleKind kind, String type, Map<String, String> settings, long stopTimeoutMillis) {
        return new InstanceSpec(InstanceKey.parse(key), 1, digest, kind, type, Isolation.SERVICE, settings, stopTimeoutMillis,
                128, RoleOptions.NONE.withOwnHeap().with("ownActorSystem", true));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
