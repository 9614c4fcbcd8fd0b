package io.lazuli.packing.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.packing.Packed;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.testsupport.TestSeed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComposeFileTest extends ComposeFolderFixture {

    private ComposeFile read(String text, String... profiles) throws Exception {
        return read(text, new ComposeOptions(SHELL, List.of(), List.of(profiles), true, List.of(), List.of(),
                Optional.of(List.of(WebPort.of("my-app", 80, "")))), DeployTarget.UNKNOWN);
    }

    @Test
    void servicesShareTheImageOfOneBuildUnlessNothingIsBuilt() throws Exception {
        write("app/Dockerfile", "FROM scratch");
        ComposeFile file = read("""
                services:
                  mail: {image: "shop:latest"}
                  my_app: {image: shop, build: &b {context: app, target: prod, args: [A=1=2, OF_SHELL, UNSET]}}
                  cron: {image: other, build: *b}
                """);
        assertEquals(Map.of("my-app", new ComposeBuild(folder.resolve("app"), "Dockerfile", Optional.empty(), "prod",
                Map.of("A", "1=2", "OF_SHELL", "shell"))), file.builds());
        assertEquals(List.of(ImageLock.builtReference("my-app")), ImageLock.references(file.serviceConf()));
        assertEquals("shop", roles(ComposeFile.read(folder.resolve("compose.yaml"),
                new ComposeOptions(Map.of(), List.of(), List.of(), false, List.of(), List.of(), Optional.empty()),
                DeployTarget.UNKNOWN)).getString("my-app.image"));
        assertRefused("""
                services:
                  a: {build: "https://git.invalid/a.git"}
                  b: {build: {context: app, ssh: [default]}}
                  c: {build: {context: app, dockerfile: Other}}
                """, "2: 'build' takes no address", "3: 'ssh' cannot be honoured", "4: 'build' finds no Other");
    }

    @Test
    void eachServiceBecomesARoleAndOnlyOneIsPublic() throws Exception {
        ComposeFile file = read("\uFEFF" + """
                name: My_Shop
                x-base: &base {image: "shop:1", user: nobody}
                services:
                  my_app:
                    user: "7:7"
                    <<: [*base, {image: other, working_dir: /srv}]
                    command: sh -c 'echo $$(date) "$$HOME"'
                    deploy: {replicas: 2, resources: {limits: {cpus: "0.5", memory: 1.5g}}}
                    depends_on: {migrate: {condition: service_completed_successfully}}
                    links: ["db:sql"]
                  migrate:
                    <<: *base
                    entrypoint: ""
                    depends_on: {db: {condition: service_healthy}}
                  db:
                    image: postgres
                    container_name: Shop_DB
                    stop_grace_period: 1m30s
                    stop_signal: SIGINT
                    healthcheck: {test: pg_isready || exit 1, start_period: 1.5s, retries: 5}
                    environment: {MODE: 010, a.b: yes}
                    volumes: [{type: volume, source: db_data, target: /var/db/}, /cache]
                volumes: {db_data: }
                """.replace("\n", "\r\n"));
        assertEquals(Optional.of("my-shop"), file.name());
        assertEquals(List.of(), file.warnings());
        assertEquals(ConfigFactory.parseString("""
                my-app { kind = web, port = 80, routes = ["/"], image = "shop:1", instances = 2, any-port = true, user = "7:7"
                  aliases = [my_app], command = [sh, "-c", "echo $$(date) \\"$HOME\\""], working-directory = /srv
                  stop-timeout = 10s, resources { cpu = 500m, memory = 1536M }, depends-on = [migrate], starts-after = [db] }
                migrate { kind = job, image = "shop:1", user = nobody, entrypoint = [], stop-timeout = 10s, depends-on = [db] }
                db { kind = worker, image = postgres, any-port = true, aliases = [shop_db, sql], stop-timeout = 90s
                  health-check { command = [/bin/sh, "-c", "pg_isready || exit 1"], start-period = 1500ms, retries = 5 }
                  stop-signal = SIGINT, settings { MODE = "010", "a.b" = yes }
                  volumes { db-data.path = /var/db, cache.path = /cache } }
                """), roles(file));
    }

    @Test
    void aNamedVolumeIsSharedUnlessOneInstanceMountsIt() throws Exception {
        Config roles = roles(read("""
                services:
                  web: {image: a, volumes: ["files:/www:ro", "own:/own"]}
                  init: {image: a, volumes: ["files:/files"]}
                  worker: {image: a, scale: 2, volumes: ["spool:/spool", /cache]}
                volumes: {files: , own: , spool: }
                """));
        assertEquals(ConfigFactory.parseString("files { path = /www, shared = true, read-only = true }, own.path = /own"),
                roles.getConfig("web.volumes"));
        assertTrue(roles.getBoolean("init.volumes.files.shared"));
        assertEquals(ConfigFactory.parseString("spool { path = /spool, shared = true }, cache.path = /cache"),
                roles.getConfig("worker.volumes"));
    }

    @Test
    void valuesOfVariablesStayOutOfTheServiceConf() throws Exception {
        write(".env", "PASS=hunter2\nOF_SHELL=file");
        write("app.env", "A=1\nB=${PASS}\nUNSET=1\nLEVEL=1");
        ComposeFile file = read("""
                services:
                  db:
                    image: redis:${TAG:-7}
                    command: redis-server --requirepass "$PASS"
                    environment: [A=$PASS, OF_SHELL, UNSET, "LEVEL=${LEVEL:-info}", DB_PASSWORD=hunter3]
                    env_file: [app.env, {path: none.env, required: false}]
                """);
        assertFalse(file.serviceConf().contains("hunter"));
        assertEquals(Map.of("A", "hunter2", "B", "hunter2", "OF_SHELL", "shell", "DB_PASSWORD", "hunter3",
                "COMPOSE_COMMAND_2_SECRET", "hunter2"), file.settings().get("db"));
        assertEquals(List.of("redis-server", "--requirepass", "$(COMPOSE_COMMAND_2_SECRET)"),
                roles(file).getStringList("db.command"));
        assertEquals(Map.of("LEVEL", "info"), roles(file).getObject("db.settings").unwrapped());
    }

    @Test
    void aLaterFileOfVariablesExpandsItsOwnValues() throws Exception {
        write("1.env", "HOST=first\nPORT=1\nMODE=file");
        write("2.env", "HOST=second\nURL=$HOST:$PORT/$MODE/$OF_SHELL");
        assertEquals("second:1/listed/shell", read(
                "services: {a: {image: x, env_file: [1.env, 2.env], environment: [MODE=listed]}}")
                .settings().get("a").get("URL"));
    }

    @Test
    void aServiceMayEndUnlessItIsToRestartOrOthersRelyOnIt() throws Exception {
        String text = """
                services:
                  seed: {image: x}
                  my_app: {image: x, depends_on: {db: {condition: service_healthy}}}
                  db: {image: x}
                  once: {image: x, restart: "no"}
                  tries: {image: x, restart: "on-failure:3"}
                  server: {image: x, restart: unless-stopped}
                  swarm: {image: x, deploy: {restart_policy: {condition: any}}}
                """;
        Config roles = roles(read(text));
        assertEquals(Set.of("seed", "once", "tries"), roles.root().keySet().stream()
                .filter(role -> roles.hasPath(role + ".restart")).collect(Collectors.toSet()));
        assertFalse(read(text, OPTIONS, EARLIER_CLOUD).serviceConf().contains("restart"));
    }

    @Test
    void aServiceThatNeedsTheMachineCanBeLeftOut() throws Exception {
        String text = """
                services:
                  app: {image: x, depends_on: [my_proxy], cap_add: [SYS_NICE]}
                  my_proxy: {image: x, volumes: ["/var/run/docker.sock:/docker.sock"], cap_add: [CHOWN, NET_ADMIN]}
                """;
        assertRefused(text, "3: 'cap_add' cannot be honoured for NET_ADMIN", "3: /var/run/docker.sock is a path of the host");
        ComposeFile file = read(text, without("my-proxy"), DeployTarget.UNKNOWN);
        assertEquals(Set.of("app"), roles(file).root().keySet());
        assertFalse(roles(file).hasPath("app.starts-after"));
        assertLines(file.warnings(), "2: nothing waits for 'my_proxy'", "2: the capability SYS_NICE is ignored");
        assertTrue(assertThrows(ComposeException.class, () -> read(text, without("proxy"), DeployTarget.UNKNOWN)).getMessage()
                .contains("has no 'proxy'"));
    }

    @Test
    void aServiceIsLeftOutByItsOwnNameOrElseByThatOfItsRole() throws Exception {
        String text = """
                services:
                  Web: {image: kept}
                  web: {image: other}
                """;
        assertEquals("kept", roles(read(text, without("web"), DeployTarget.UNKNOWN)).getString("web.image"));
        assertEquals(Set.of("app"), roles(read("services: {app: {image: x}, Edge.Proxy: {image: x}}",
                without("edge-proxy"), DeployTarget.UNKNOWN)).root().keySet());
    }

    private static ComposeOptions without(String service) {
        return new ComposeOptions(Map.of(), List.of(), List.of(), true, List.of(service), List.of(), Optional.empty());
    }

    @Test
    void eachPublicPortHasAnAddressOrAPathOfTheFirst() throws Exception {
        Config roles = roles(read("services: {front: {image: x}, api: {image: x}, store: {image: x}}", OPTIONS.withWeb(List.of(
                WebPort.of("api", 8000, "/api/"), WebPort.of("front", 80, ""), WebPort.of("store", 9000, "/"),
                WebPort.of("store", 9001, ""), WebPort.of("store", 9002, "/admin"))), new DeployTarget() {
                    @Override
                    public Optional<String> hostOf(String listener) {
                        return Optional.of("shop.example.org").filter(any -> listener.equals("front"));
                    }
                }));
        assertEquals(List.of("/"), roles.getStringList("front.routes"));
        assertEquals(List.of("/api", "shop.example.org/api"), roles.getStringList("api.routes"));
        assertEquals(9000, roles.getInt("store.port"));
        assertFalse(roles.hasPath("store.routes"));
        assertEquals(ConfigFactory.parseString("""
                store-9001.port = 9001, store-9002 { port = 9002, routes = ["/admin", "shop.example.org/admin"] }
                """), roles.getConfig("store.endpoints"));
    }

    @Test
    void variablesHaveTheNamesThatImagesExpect() throws Exception {
        ComposeFile file = read("services: {a: {image: x, environment: [_APP_ENV=test, 'Logging:Level=$OF_SHELL']}}");
        assertEquals("test", roles(file).getString("a.settings._APP_ENV"));
        assertEquals(Map.of("Logging:Level", "shell"), file.settings().get("a"));
        assertRefused("services: {a: {image: x, environment: [A =1]}}", "1: 'A ' cannot name a setting");
    }

    @Test
    void allThatCannotBeHonouredIsRefusedAtOnceByItsLine(@TempDir Path elsewhere) throws Exception {
        Files.createSymbolicLink(folder.resolve("out"), elsewhere);
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("conf")).resolve("inner"), elsewhere);
        assertRefused("""
                services:
                  a:
                    build: .
                    privileged: true
                    enviroment: {A: 1}
                    depends_on: [b, c]
                    volumes:
                      - data:/data
                      - ../up:/up
                      - ./out:/out:ro
                      - ./conf:/conf:ro
                      - ./none.conf:/etc/none.conf
                      - ./none:/none:ro
                  b:
                    image: ${IMAGE:?choose one}
                    depends_on: [a]
                    volumes: ["data:/data"]
                    hostname: a
                    command: one && two
                volumes: {data: }
                """, "3: 'build'", "4: 'privileged'", "5: 'enviroment' is no key of a service; write 'environment'",
                "6: there is no service 'c'", "9: ../up is a path of the host", "10: ./out is a path of the host",
                "11: ./conf: the link 'inner' leads out",
                "12: ./none.conf does not exist",
                "13: ./none does not exist", "15: IMAGE needs a value (choose one)", "16: 'b' and 'a' wait for each other",
                "18: the service 'a' has the name", "19: no shell");
        assertRefused("services:\n  a: b: c", "2: this is not valid YAML");
        assertRefused("services: &loop {a: {<<: *loop, image: x}}", "1: 'a' is no key");
        assertRefused("", "1: this is no compose file");
    }

    @Test
    void allThatIsIgnoredIsNamed() throws Exception {
        Path override = write("compose.override.yml", "");
        String text = """
                services:
                  a: {image: x, ports: ["8080:80"]}
                  b: {image: x, ports: [1]}
                  c: {image: x, profiles: [debug]}
                """;
        Path ofOtherName = write("docker-compose.override.yaml", "");
        ComposeFile file = read(text, OPTIONS.withWeb(List.of(WebPort.of("a", 8080, ""))), DeployTarget.UNKNOWN);
        assertLines(file.warnings(), "1: " + override + " is ignored", "1: " + ofOtherName + " is ignored",
                "2,3: 'ports' is ignored",
                "2: --web needs the port inside, which here is 80", "4: 'c' is ignored");
        assertEquals(Set.of("a", "b", "c"), read(text, "debug").lastingRoles().keySet());
    }

    @Test
    void onlyMountedFilesArePacked() throws Exception {
        for (String name : List.of("www/index.html", "www/.env", "www/.env.production", "www/cloud/cloud.lock",
                "www/cloud/node-1/key", "www/shop.tar", "key.txt", "other.txt")) {
            write(name, "");
        }
        write(".lazuliignore", "*");
        ComposeFile file = read("""
                services:
                  a: {image: ./www/shop.tar, volumes: ["./www:/www:ro"], secrets: [key], configs: [{source: ini, target: /a.ini}]}
                secrets: {key: {file: key.txt}}
                configs: {ini: {content: text}}
                """);
        assertEquals(Map.of("/www", "files/www", "/run/secrets/key", "files/key.txt", "/a.ini", "configs/ini"),
                roles(file).getObject("a.files").unwrapped());
        try (Packed packed = file.files().pack("", folder); ZipFile zip = new ZipFile(packed.file().toFile())) {
            assertEquals(List.of("configs/ini", "files/key.txt", "files/www/index.html", "service.conf"),
                    zip.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName).toList());
        }
    }

    @Test
    void anyValueOfAKeyIsTranslatedOrRefused() throws Exception {
        Random random = new Random(TestSeed.get());
        String[] keys = ("image command entrypoint environment env_file volumes secrets healthcheck test deploy replicas user "
                + "tmpfs content is_directory depends_on links networks aliases profiles restart mem_limit cap_add "
                + "source target <<").split(" ");
        String[] values = {"", "''", "[]", "{}", "a", "[[a]]", "[~]", "'${'", "\"./\\0:/a\"", "-1", "'a:b:c:d'", "[':']", "*s"};
        for (int i = 0; i < 400; i++) {
            String value = values[random.nextInt(values.length)];
            for (int depth = random.nextInt(3); depth >= 0; depth--) {
                value = (depth > 0 && random.nextBoolean() ? "[{%s: %s }]" : "{%s: %s }")
                        .formatted(keys[random.nextInt(keys.length)], value);
            }
            try {
                assertTrue(roles(read("services: &s {a: {<<: [" + value + ", {image: x}]}}")).hasPath("a.image"), value);
            } catch (ComposeException e) {
                assertTrue(e.getMessage().contains("compose.yaml:1: "), value);
            }
        }
    }
}
