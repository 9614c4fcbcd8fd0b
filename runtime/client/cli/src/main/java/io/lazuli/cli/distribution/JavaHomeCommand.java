package io.lazuli.cli.distribution;

import io.lazuli.cli.command.CloudCommand;
import picocli.CommandLine.Command;

/** The launcher answers the plain command itself, also before there is a distribution. */
@Command(name = "java-home", description = "Prints the directory of the JDK that Lazuli uses, for JAVA_HOME.")
public final class JavaHomeCommand extends CloudCommand {
    @Override
    public Integer call() {
        console().print(System.getProperty("java.home"));
        return 0;
    }
}
