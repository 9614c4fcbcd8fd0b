package io.lazuli.cli.traffic;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.TrafficApi;
import io.lazuli.api.fabric.TrafficApi.Traffic;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.NumberOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code lazuli traffic}. */
@Command(name = "traffic", description = "Gives the staged version a share of the visitors, or compares it with the live one.")
public final class TrafficCommand extends ServiceCall {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Option(names = "--staged", paramLabel = "PERCENT", converter = Percent.class,
            description = "The share of the browsers, from 0 to 100. Each stays on its side.")
    private Integer stagedPercent;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = GatewayWatch.TIMEOUT_HELP)
    private int timeoutSeconds = GatewayWatch.TIMEOUT_SECONDS;

    public TrafficCommand() {
        super("shares of the traffic");
    }

    static final class Percent implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("([0-9]{1,2}|100)%?")) {
                throw new TypeConversionException("'" + text + "' is not a whole number from 0 to 100");
            }
            return Integer.valueOf(text.replace("%", ""));
        }
    }

    @Override
    protected void run() {
        AdminClient admin = admin();
        Reply<Traffic> reply = stagedPercent == null ? admin.ask(TrafficApi.SHOW, new OfDeployment(name)) : change(admin);
        TrafficText.warnings(reply.value().gateways()).forEach(console()::note);
        if (reply.value().stagedPercent() > 0 && admin.call(DeploymentApi.INSTANCES, new DeploymentApi.ListInstances(name, true))
                .instances().stream().noneMatch(instance -> instance.state().equals("Ready"))) {
            console().note("lazuli: warning: no staged instance is Ready, so the live version gets all requests; 'lazuli ps "
                    + name + " --staged' shows why");
        }
        print(reply, json, traffic -> TrafficText.comparison(name, traffic));
    }

    private Reply<Traffic> change(AdminClient admin) {
        Reply<Traffic> stored = admin.ask(TrafficApi.SET_SHARE, new TrafficApi.Share(name, stagedPercent, null));
        return new GatewayWatch(admin, console(), name, timeoutSeconds)
                .await(stored, now -> now.stagedPercent() == stagedPercent, false);
    }
}
