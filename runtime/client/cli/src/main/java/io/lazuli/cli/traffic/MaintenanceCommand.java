package io.lazuli.cli.traffic;

import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.TrafficApi;
import io.lazuli.api.fabric.TrafficApi.Traffic;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.NumberOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code lazuli maintenance}. */
@Command(name = "maintenance", description = "Turns the maintenance page of a deployment on or off. Its roles keep running.")
public final class MaintenanceCommand extends ServiceCall {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Destroys
    @Parameters(index = "1", arity = "0..1", paramLabel = "on|off", converter = OnOrOff.class,
            description = "Without it, the state is shown. 'on' also waits for the requests under way.")
    private String wanted;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = GatewayWatch.TIMEOUT_HELP)
    private int timeoutSeconds = GatewayWatch.TIMEOUT_SECONDS;

    public MaintenanceCommand() {
        super("maintenance pages");
    }

    static final class OnOrOff implements ITypeConverter<String> {
        @Override
        public String convert(String word) {
            if (!word.equals("on") && !word.equals("off")) {
                throw new TypeConversionException("'" + word + "' is neither on nor off");
            }
            return word;
        }
    }

    @Override
    protected void run() {
        AdminClient admin = admin();
        Reply<Traffic> reply = wanted == null ? admin.ask(TrafficApi.SHOW, new OfDeployment(name))
                : change(admin, wanted.equals("on"));
        TrafficText.warnings(reply.value().gateways()).forEach(console()::note);
        print(reply, json, traffic -> TrafficText.maintenance(name, traffic.maintenance()));
    }

    private Reply<Traffic> change(AdminClient admin, boolean on) {
        Reply<Traffic> stored = admin.ask(on ? TrafficApi.BEGIN_MAINTENANCE : TrafficApi.END_MAINTENANCE, new OfDeployment(name));
        return new GatewayWatch(admin, console(), name, timeoutSeconds).await(stored, now -> now.maintenance() == on, on);
    }
}
