package io.lazuli.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.context.ContextChoice;
import io.lazuli.cli.context.LoginFile;
import io.lazuli.cli.context.SavedLogin;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.terminal.Console;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** What every command has at hand: the console, the cloud's directory and a client of its management API. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
public abstract class CloudCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    protected final GlobalOptions options() {
        return (GlobalOptions) spec.root().userObject();
    }

    public final Console console() {
        return options().console();
    }

    /** Refused while a context names a cloud elsewhere: its user would not expect the cloud of this machine to change. */
    protected final CloudDirectory directory() {
        options().context().ifPresent(context -> {
            throw context.refusalOfLocalCommand();
        });
        return new CloudDirectory(options().data());
    }

    /** The same, for a command that cannot work on an endpoint. */
    protected final CloudDirectory directoryOnly() {
        CloudDirectory directory = directory();
        if (options().givenData().isEmpty() && !options().givenEndpoints().isEmpty()) {
            console().note("lazuli: warning: this command ignores --endpoint and works on the cloud in " + directory.root());
        }
        return directory;
    }

    /**
     * Talks to the endpoints of the command line or the context, or else to any node of the cloud's directory. Its requests name
     * the project of {@link GlobalOptions#project()}.
     */
    public final AdminClient admin() {
        AdminClient ofCloud = adminOfCloud();
        return options().givenProject().map(ofCloud::onlyInProject).orElseGet(() -> ofCloud.inProject(options().project()));
    }

    /** The same, whose requests name no project. */
    public final AdminClient adminOfCloud() {
        AdminClient admin = adminWithoutLogin();
        return usesLogin() ? admin.withToken(new SavedLogin(loginFile(), admin, System::currentTimeMillis)) : admin;
    }

    /** Whether {@code lazuli login} has signed in to this cloud. That goes before every token but that of the command line. */
    protected final boolean usesLogin() {
        return options().givenToken().isEmpty() && LoginFile.mayExist(options().contextFile()) && loginFile().exists();
    }

    protected final LoginFile loginFile() {
        List<String> endpoints = options().endpoints();
        return endpoints.isEmpty() ? LoginFile.ofDirectory(options().contextFile(), options().data()) : LoginFile
                .ofEndpoints(options().contextFile(), options().context().map(ContextChoice::name).orElse(""), endpoints);
    }

    protected final AdminClient adminWithoutLogin() {
        List<String> given = options().endpoints();
        if (!given.isEmpty()) {
            return new AdminClient(given, options().token(), options().trust(), String.join(", ", given));
        }
        Optional<InstalledNode> installed = options().installed();
        if (installed.isPresent()) {
            return installed.get().admin(options().givenToken().or(installed.get()::token));
        }
        CloudDirectory directory = directory();
        List<LocalNode> nodes = directory.nodesAsStarted();
        CloudDirectory.requireOwnPorts(nodes);
        AdminClient admin = CloudDirectory.admin(CloudDirectory.fitForToken(nodes), directory.root().toString());
        return options().givenToken().map(admin::withToken).orElse(admin);
    }

    /** It escapes all control characters. JSON demands that only of those below U+0020. */
    public final void printJson(Object value) {
        printJson(new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT), value);
    }

    /** The same on one line, for a command that goes on printing. */
    public final void printJsonLine(Object value) {
        printJson(Lines.MAPPER, value);
    }

    /** Loaded only by the commands that need it. */
    private static final class Lines {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    private void printJson(ObjectMapper mapper, Object value) {
        try {
            console().print(Console.plainJson(mapper.writeValueAsString(value)));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Prints the reply as it came if {@code json} is set, and else the text that is made from it. */
    public final <R> void print(Reply<R> reply, boolean json, Function<R, String> text) {
        if (json) {
            printJson(reply);
        } else {
            console().print(text.apply(reply.value()));
        }
    }
}
