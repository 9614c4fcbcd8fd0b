package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.deployment.ImageApplication.DefaultName;
import io.lazuli.cli.terminal.Console;
import java.util.Optional;

/** What {@code deploy} or {@code diff} names, and how it becomes a package in the cloud. {@link SourceFinder} chooses one. */
sealed interface DeploySource {

    /** For messages. */
    String label();

    /** The {@code service.conf}, as far as it is known without a build. */
    String preview();

    Optional<SetupConf> setup();

    /** Names the deployment, once the package with this digest is stored. */
    DefaultName target(AdminClient admin, String digest);

    /** Reports what the cloud has added to the deployment, once that runs. */
    default void printOutcome(Console told) {}

    /** The command line makes the package. */
    sealed interface Packable extends DeploySource permits LocalSource, ImageDeployment {

        /** Packs it at most once, and stores nothing. */
        LocalPackage local();

        /** Adds what goes beside the package, as far as the cloud has it without a deploy. */
        default void addTo(Overrides given) {}

        /** As {@link PackageSender#send}, with all that the package needs. It adds what goes beside it. */
        Optional<String> store(AdminClient admin, Overrides given, Console told);

        @Override
        default String label() {
            return local().label();
        }

        @Override
        default Optional<SetupConf> setup() {
            return SetupConf.of(local().file());
        }
    }

    /** The package needs a build in the cloud. */
    sealed interface Buildable extends DeploySource permits FolderBuild, ImageBuild {

        /** @param digest of the stored package */
        record Result(int number, String digest) {}

        PlannedBuild plan();

        /** Whether the deploy is refused before the build if a deployment has the name. */
        default boolean needsFreeName() {
            return plan().target().guessed();
        }

        /** Runs the build, and fails unless that succeeds. It adds what goes beside the package to the overrides. */
        Result build(Overrides given, BuildConfigChange change, Console told);

        @Override
        default String label() {
            return plan().request().label();
        }

        @Override
        default Optional<SetupConf> setup() {
            return plan().setup();
        }

        @Override
        default DefaultName target(AdminClient admin, String digest) {
            return plan().target();
        }
    }
}
