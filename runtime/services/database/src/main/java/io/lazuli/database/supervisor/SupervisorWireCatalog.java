package io.lazuli.database.supervisor;

import io.lazuli.api.database.LoginApi;
import io.lazuli.database.board.AgentReport;
import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.ServerFacts;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.StartSettings;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.model.WalPosition;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Member;
import io.lazuli.database.plan.Order;
import io.lazuli.database.plan.Report;
import io.lazuli.database.plan.StorageNodes;
import io.lazuli.database.plan.Term;
import io.lazuli.kernel.wire.WireCatalog;

/** The messages of supervisors and agents: 2300–2349 and 2450–2469. */
public final class SupervisorWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(2300, Definition.class)
                .message(2301, Definition.Life.class)
                .message(2302, Definition.NodeOrders.class)
                .message(2303, WalPosition.class)
                .message(2304, ServerAddress.class)
                .message(2305, Upstream.class)
                .message(2306, DiskPressure.class)
                .message(2307, DatabaseStatus.class)
                .message(2308, DatabaseStatus.Health.class)
                .message(2309, DatabaseStatus.Role.class)
                .message(2310, DatabaseStatus.Copy.class)
                .message(2311, DatabaseException.Reason.class)
                .message(2312, EngineOffer.class)
                .message(2313, Member.class)
                .message(2314, Member.VotingState.class)
                .message(2315, Term.class)
                .message(2316, Term.Phase.class)
                .message(2317, DatabaseState.class)
                .message(2318, Order.class)
                .message(2319, Report.class)
                .message(2320, Report.Intent.class)
                .message(2321, Report.Host.class)
                .message(2322, Report.Lead.class)
                .message(2323, Report.Figures.class)
                .message(2324, StorageNodes.Site.class)
                .message(2325, AgentReport.class)
                .message(2326, AgentReport.Serves.class)
                .message(2327, AgentReport.Listing.class)
                .message(2328, AgentRequest.ApplyOrder.class)
                .message(2329, AgentRequest.FindEngine.class)
                .message(2330, AgentRequest.AwaitReplicated.class)
                .message(2331, AgentRequest.StopWithCloud.class)
                .message(2332, AgentRequest.EngineFound.class)
                .message(2333, AgentRequest.Answer.class)
                .message(2334, Supervisor.Hear.class)
                .message(2335, Supervisor.Ask.class)
                .message(2336, Supervisor.Define.class)
                .message(2337, Supervisor.SwitchOver.class)
                .message(2338, Supervisor.AcceptLoss.class)
                .message(2339, Supervisor.Describe.class)
                .message(2340, Supervisor.Described.class)
                .message(2341, Supervisor.Refused.class)
                .message(2342, DatabaseOptions.class)
                .message(2343, ExtraLogin.class)
                .message(2344, LoginApi.Access.class)
                .message(2345, StartSettings.class)
                .message(2346, AgentRequest.ReadLog.class)
                .message(2347, AgentRequest.LogRead.class)
                .message(2450, ServerHealth.class)
                .message(2451, ServerHealth.Cause.class)
                .message(2452, ServerHealth.Fault.class)
                .message(2453, ServerHealth.Refusal.class)
                .message(2454, ServerFacts.class);
    }
}
