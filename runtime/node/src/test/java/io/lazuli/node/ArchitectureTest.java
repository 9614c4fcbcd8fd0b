package io.lazuli.node;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatRange;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.SettingsException;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Who may import whom. A rule that is broken here is a decision to talk about, not a list to lengthen. */
class ArchitectureTest {

    private static final String OURS = "io.lazuli..";
    private static final String NODE = "io.lazuli.node..";
    private static final String STORAGE = "io.lazuli.storage..";
    private static final String CLIENT = "io.lazuli.storage.client..";
    private static final String NET = "io.lazuli.net..";
    private static final String TEST_KIT = "io.lazuli.testkit..";
    private static final String SAMPLES = "io.lazuli.samples..";
    private static final String SPEC = "io.lazuli.spec..";
    private static final String SERVICE = "io.lazuli.service..";
    private static final String STORAGE_SERVICE = "io.lazuli.storage.service..";
    private static final String WORKFLOW_SERVICE = "io.lazuli.storage.workflow.service..";
    private static final String WEBDAV_SERVICE = "io.lazuli.storage.webdav.service..";
    private static final String BACKUP_SERVICE = "io.lazuli.backup.service..";
    /** What every service may import. */
    private static final List<String> BASE =
            List.of(SERVICE, NET, "io.lazuli.api..", "io.lazuli.kernel..", "io.lazuli.storage.model..", "io.lazuli.storage.store..");

    private static JavaClasses ours;

    @BeforeAll
    static void read() {
        ours = new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS).importPackages("io.lazuli");
    }

    /** Another test of this JVM imports all classes too, and the heap does not hold two such graphs. */
    @AfterAll
    static void release() {
        ours = null;
    }

    @Test
    void aLayerImportsOnlyItselfAndTheLayersBelow() {
        // The servlet containers and the test kit are not on a node's class path.
        JavaClasses others = new ClassFileImporter().importPaths(modulesInLayers().stream()
                .filter(module -> !module.classNames().stream().allMatch(ours::contain)).map(MavenModule::classesDirectory).toList());
        DescribedPredicate<JavaClass> forbidden = resideInAPackage(OURS);
        for (Layer layer : Layer.values()) {
            DescribedPredicate<JavaClass> inLayer = layer.classes();
            forbidden = forbidden.and(not(inLayer)).as("are above it");
            ArchRule rule = noClasses().that(inLayer).should().dependOnClassesThat(forbidden);
            check(rule);
            rule.allowEmptyShould(true).check(others);
        }
    }

    @Test
    void everyModuleOfTheProductIsInALayer() {
        List<MavenModule> inLayers = modulesInLayers();

        assertEquals(List.of("runtime/bench", "runtime/dist", "runtime/system-tests", "runtime/test-support", "runtime/testing",
                "storage/conformance"),
                MavenModule.all().stream().filter(module -> !inLayers.contains(module) && !module.isIn("samples"))
                        .map(MavenModule::path).sorted().toList());
    }

    @Test
    void roleApiStandsAlone() {
        check(importsOnlyOurs("io.lazuli.role.."));
    }

    @Test
    void roleSupportNeedsOnlyTheRoleApi() {
        check(importsOnlyOurs("io.lazuli.support..", "io.lazuli.role.."));
    }

    @Test
    void modelStandsAlone() {
        check(importsOnlyOurs("io.lazuli.storage.model.."));
    }

    @Test
    void kernelStandsAlone() {
        check(importsOnlyOurs("io.lazuli.kernel.."));
    }

    @Test
    void commandLineSpeaksOnlyTheAdminApiAndKnowsWhereANodeKeepsItsData() {
        check(noClasses().that().resideInAPackage("io.lazuli.cli..").should().dependOnClassesThat(resideInAPackage(OURS)
                .and(not(belongToAnyOf(FormatLevel.class, FormatRange.class, NodeId.class, SettingsException.class,
                        DevelopmentMode.class, HostPort.class)))
                .and(not(resideInAnyPackage("io.lazuli.cli..", "io.lazuli.kernel.files..", "io.lazuli.kernel.config..",
                        "io.lazuli.kernel.pacing..", "io.lazuli.backup..", "io.lazuli.api..", "io.lazuli.packing..",
                        "io.lazuli.kernel.ports..", "io.lazuli.kernel.ids..", "io.lazuli.sync..", CLIENT, NET)))));
    }

    @Test
    void commandsCallTheAdminApiByItsRecords() {
        String client = "io.lazuli.cli.admin.AdminClient";
        check(noClasses().that().resideInAPackage("io.lazuli.cli..")
                .should().callMethod(client, "get", String.class.getName())
                .orShould().callMethod(client, "post", String.class.getName(), Object.class.getName()));
    }

    @Test
    void backupKnowsNoPartOfACloudAndItsServiceNoOtherService() {
        check(noClasses().that(resideInAPackage("io.lazuli.backup..").and(not(resideInAPackage(BACKUP_SERVICE))))
                .should().dependOnClassesThat(oursExcept(
                        "io.lazuli.backup..", "io.lazuli.api..", "io.lazuli.kernel.files..", "io.lazuli.kernel.pacing..", CLIENT, NET)));
        check(importsOnlyTheBase(BACKUP_SERVICE, "io.lazuli.backup.."));
        check(noClasses().that(not(resideInAnyPackage(BACKUP_SERVICE, NODE)))
                .should().dependOnClassesThat().resideInAPackage(BACKUP_SERVICE));
    }

    @Test
    void apiStandsAlone() {
        check(importsOnlyOurs("io.lazuli.api.."));
    }

    @Test
    void whatServicesShareKnowsNoService() {
        check(importsOnlyTheBase(SERVICE, "io.lazuli.storage.journal..", "io.lazuli.storage.chunk.."));
    }

    @Test
    void clusterAndAdminKnowNoOtherService() {
        check(importsOnlyTheBase("io.lazuli.cluster.."));
        check(importsOnlyTheBase("io.lazuli.admin..", "io.lazuli.security..", "io.lazuli.console.."));
    }

    @Test
    void vaultIdentitiesAndAuditLogAreReachedOnlyByWhatServicesShare() {
        check(importsOnlyTheBase("io.lazuli.audit.."));
        check(importsOnlyTheBase("io.lazuli.vault..", "io.lazuli.fabric..", SPEC));
        check(importsOnlyTheBase("io.lazuli.identity..", "io.lazuli.security.."));
        for (String service : List.of("io.lazuli.vault..", "io.lazuli.audit..", "io.lazuli.identity..")) {
            check(noClasses().that(not(resideInAnyPackage(service, NODE)))
                    .should().dependOnClassesThat().resideInAPackage(service));
        }
    }

    @Test
    void noServiceDependsOnBeingMonitored() {
        check(noClasses().that(not(resideInAnyPackage("io.lazuli.monitor..", NODE))).should().dependOnClassesThat()
                .resideInAnyPackage("io.lazuli.monitor..", "io.micrometer..", "io.opentelemetry.."));
    }

    @Test
    void servicesRepeatTheirWorkByTheOneMechanism() {
        // Parts of the host run in a role's JVM, which has no Periodic. The servlet containers are not on a node's class path.
        DescribedPredicate<JavaClass> compute = Layer.COMPUTE.classes().and(not(resideInAPackage("io.lazuli.host..")));
        DescribedPredicate<JavaClass> services =
                Layer.SERVICES.classes().or(compute).or(resideInAnyPackage(NODE, SERVICE, "io.lazuli.cluster.."));
        check(noClasses().that(services).should().dependOnClassesThat()
                .belongToAnyOf(ScheduledExecutorService.class, ScheduledThreadPoolExecutor.class, Timer.class));
        // The timers of open connections run on their event loop, and end with them.
        check(noClasses().that(services).and().resideOutsideOfPackages("io.lazuli.admin.live..", "io.lazuli.storage.workflow.grpc..")
                .should().callCodeUnitWhere(target(nameMatching("setPeriodic|scheduleAtFixedRate|scheduleWithFixedDelay"))));
    }

    @Test
    void billsAndBudgetsNeedNoOtherService() {
        for (String rules : List.of("io.lazuli.meter.bill..", "io.lazuli.meter.budget..", "io.lazuli.meter.price..")) {
            check(importsOnlyOurs(rules, "io.lazuli.meter..", "io.lazuli.kernel..", SERVICE, NET));
        }
    }

    @Test
    void netNeedsOnlyTheKernelAndCertificatesNoOtherService() {
        check(importsOnlyOurs(NET, "io.lazuli.kernel.."));
        check(importsOnlyTheBase("io.lazuli.certs.."));
    }

    /** A socket that is bound only to try a port is no listener. The test kit needs no module but the role API's. */
    @Test
    void listenersAreMadeInOnePlace() {
        check(noClasses().that().resideOutsideOfPackages("io.lazuli.net.listen..", TEST_KIT, SAMPLES).should()
                .callCodeUnitWhere(target(nameMatching("createHttpServer|createNetServer|httpServerBuilder"))
                        .or(target(owner(nameMatching("io.netty.bootstrap.ServerBootstrap"))))
                        .or(target(owner(nameMatching(".*ServerSocketChannel|com.sun.net.httpserver.Https?Server")))
                                .and(target(nameMatching("open|create"))))));
    }

    @Test
    void httpClientsAreMadeInOnePlace() {
        check(noClasses().that().resideOutsideOfPackages("io.lazuli.net.client..", TEST_KIT, SAMPLES).should()
                .callCodeUnitWhere(target(owner(nameMatching("io.vertx.core.Vertx|java.net.http.HttpClient")))
                        .and(target(nameMatching("createHttpClient|httpClientBuilder|newBuilder|newHttpClient")))));
    }

    @Test
    void securityNeedsOnlyTheKernel() {
        check(importsOnlyOurs("io.lazuli.security..", "io.lazuli.kernel.."));
    }

    @Test
    void storageBelowItsServiceImportsOfTheRuntimeOnlyKernelNetAndSecurity() {
        check(noClasses().that(resideInAPackage(STORAGE)
                        .and(not(resideInAnyPackage(STORAGE_SERVICE, WORKFLOW_SERVICE, WEBDAV_SERVICE))))
                .should().dependOnClassesThat(oursExcept(STORAGE, NET, "io.lazuli.kernel..", "io.lazuli.security..")
                        .or(resideInAnyPackage(STORAGE_SERVICE, WORKFLOW_SERVICE, WEBDAV_SERVICE))));
    }

    @Test
    void storageClientNeedsNoLibrary() {
        check(noClasses().that().resideInAPackage(CLIENT).should().dependOnClassesThat().resideOutsideOfPackages(
                CLIENT, "io.lazuli.net.client..", "io.lazuli.kernel..", "io.lazuli.security..", "java..", "javax..", "org.w3c..", "org.xml.."));
    }

    @Test
    void storeKnowsNothingAboveIt() {
        check(importsOnlyOurs("io.lazuli.storage.store..", NET, "io.lazuli.kernel..", "io.lazuli.storage.model.."));
    }

    @Test
    void journalNeedsOnlyTheStore() {
        check(importsOnlyOurs(
                "io.lazuli.storage.journal..", "io.lazuli.kernel..", "io.lazuli.storage.model..", "io.lazuli.storage.store.."));
    }

    @Test
    void partitionsNeedOnlyTheStores() {
        check(importsOnlyOurs(
                "io.lazuli.storage.partition..", "io.lazuli.kernel..", "io.lazuli.storage.model..", "io.lazuli.storage.store..",
                "io.lazuli.storage.chunk.."));
    }

    @Test
    void hostsGatewaysAndTheFabricsDecisionsKnowNoStorage() {
        check(noClasses()
                .that(resideInAnyPackage(SPEC, "io.lazuli.host..", "io.lazuli.gateway..", "io.lazuli.fabric..").and(not(resideInAnyPackage(
                        "io.lazuli.fabric.service..", "io.lazuli.fabric.state..", "io.lazuli.fabric.packages..",
                        "io.lazuli.fabric.backup.."))))
                .should().dependOnClassesThat(resideInAPackage(STORAGE).and(not(resideInAPackage(CLIENT)))));
    }

    /** A role host has its jar, but neither the store nor Vert.x. */
    @Test
    void theDescriptionOfARoleKnowsNothingThatRunsIt() {
        check(importsOnlyOurs(SPEC, NET, "io.lazuli.kernel..", "io.lazuli.packing..", "io.lazuli.role..", "io.lazuli.support.."));
    }

    /** There it would read defaults. */
    @Test
    void codeInARoleHostReadsOnlyTheOptionsThatReachIt() {
        check(noClasses().that().resideInAnyPackage("io.lazuli.host.code..", "io.lazuli.host.queue..", "io.lazuli.host.site..")
                .should().callMethod("io.lazuli.host.code.CodeSpec", "options"));
    }

    @Test
    void gatewaysKnowHostsOnlyByTheirMessages() {
        check(noClasses().that().resideInAPackage("io.lazuli.gateway..")
                .should().dependOnClassesThat().resideInAPackage("io.lazuli.host.."));
    }

    @Test
    void nobodyImportsTheNode() {
        check(nobodyImports(NODE));
    }

    @Test
    void runningRolesSurviveADeadController() {
        check(noClasses()
                .that().resideInAnyPackage(SPEC, "io.lazuli.host..", "io.lazuli.gateway..")
                .should().dependOnClassesThat().resideInAPackage("io.lazuli.fabric..").allowEmptyShould(true));
    }

    @Test
    void consensusIsKnownToTheStoreAlone() {
        check(noClasses()
                .that(not(resideInAPackage("io.lazuli.storage.store.raft..")))
                .should().dependOnClassesThat().resideInAPackage("com.alipay.."));
    }

    @Test
    void rocksDbIsKnownToTheStoreAlone() {
        check(noClasses()
                .that(not(resideInAnyPackage("io.lazuli.storage.store..", "io.lazuli.storage.chunk..")))
                .should().dependOnClassesThat().resideInAPackage("org.rocksdb.."));
    }

    @Test
    void vertxIsKnownToTheEdgeAndTheRaftTransport() {
        check(noClasses()
                .that(not(resideInAnyPackage(
                        "io.lazuli.storage.protocol..", "io.lazuli.admin..", "io.lazuli.gateway..", "io.lazuli.console..",
                        "io.lazuli.storage.store.raft..", "io.lazuli.monitor.metrics..", "io.lazuli.storage.workflow.grpc..",
                        "io.lazuli.database.proxy..", "io.lazuli.database.tunnel..", "io.lazuli.identity.web..",
                        "io.lazuli.identity.service..",
                        "io.lazuli.storage.webdav..", STORAGE_SERVICE, WORKFLOW_SERVICE, NET, NODE)))
                .should().dependOnClassesThat().resideInAPackage("io.vertx.."));
    }

    @Test
    void rolesAndTheirHostsLoadNoProtocolBuffers() {
        check(noClasses().that().resideInAnyPackage("io.lazuli.role..", "io.lazuli.support..", SPEC, "io.lazuli.host..", TEST_KIT)
                .should().dependOnClassesThat().resideInAnyPackage("com.google.protobuf..", "io.grpc.."));
    }

    @Test
    void classicActorsOnlyWhereAPluginInterfaceDemandsThem() {
        check(noClasses()
                .that(not(resideInAnyPackage("io.lazuli.storage.journal..", "io.lazuli.support.persistence..")))
                .should().beAssignableTo(nameMatching(
                        "org\\.apache\\.pekko\\.(actor|persistence)\\.(.*\\.)?(Abstract.*Actor.*|UntypedAbstractActor|AsyncWriteJournal|SnapshotStore)")));
    }

    @Test
    void nothingIsReadAsAJavaObject() {
        check(noClasses()
                .should().dependOnClassesThat().haveFullyQualifiedName("java.io.ObjectInputStream"));
    }

    @Test
    void foreignUtilitiesStayOut() {
        String[] archiveReaders = {"io.lazuli.packing..", "io.lazuli.database.engine..", "io.lazuli.host.image.."};
        check(noClasses().that().resideOutsideOfPackages(archiveReaders)
                .should().dependOnClassesThat().resideInAnyPackage("com.google.common..", "org.apache.commons..", "org.springframework.."));
        check(noClasses().that().resideInAnyPackage(archiveReaders).should().dependOnClassesThat(
                resideInAnyPackage("com.google.common..", "org.apache.commons..", "org.springframework..")
                        .and(not(resideInAPackage("org.apache.commons.compress..")))));
    }

    @Test
    void packagesFormNoCycles() {
        check(slices().matching("io.lazuli.(**)").should().beFreeOfCycles());
    }

    private static List<MavenModule> modulesInLayers() {
        return Stream.of(Layer.values()).flatMap(layer -> layer.modules().stream()).toList();
    }

    private static void check(ArchRule rule) {
        rule.check(ours);
    }

    private static ArchRule importsOnlyOurs(String importer, String... imported) {
        return noClasses().that().resideInAPackage(importer).should()
                .dependOnClassesThat(resideInAPackage(OURS).and(not(resideInAPackage(importer))).and(not(resideInAnyPackage(imported))));
    }

    private static ArchRule importsOnlyTheBase(String importer, String... more) {
        return importsOnlyOurs(importer, Stream.concat(BASE.stream(), Stream.of(more)).toArray(String[]::new));
    }

    private static DescribedPredicate<JavaClass> oursExcept(String... allowed) {
        return resideInAPackage(OURS).and(not(resideInAnyPackage(allowed)));
    }

    private static ArchRule nobodyImports(String imported) {
        return classes().that().resideInAPackage(imported).should().onlyHaveDependentClassesThat().resideInAPackage(imported);
    }
}
