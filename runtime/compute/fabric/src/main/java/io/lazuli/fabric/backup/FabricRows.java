package io.lazuli.fabric.backup;

import io.lazuli.fabric.account.AccountBookState;
import io.lazuli.fabric.account.AccountEvent;
import io.lazuli.fabric.account.Accounts;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.fabric.job.JobCoordinatorState;
import io.lazuli.fabric.job.JobEvent;
import io.lazuli.storage.journal.JournalExport;
import io.lazuli.storage.store.RowStore;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.apache.pekko.persistence.typed.PersistenceId;

/** The fabric's state, replayed from the rows of its journals without asking an actor. All methods block. */
public record FabricRows(RowStore store) {

    private static final FabricDurableSerializer SERIALIZER = new FabricDurableSerializer();

    public AccountBookState accounts() {
        return replay(Accounts.persistenceId(), AccountBookState.empty(),
                (state, stored) -> stored instanceof AccountEvent event ? state.apply(event) : (AccountBookState) stored);
    }

    public DeploymentState deployment(String name) {
        return replay(Deployment.persistenceId(name).id(), DeploymentState.absent(name), (state, stored) ->
                stored instanceof DeploymentEvent event ? state.apply(event) : ((DeploymentSnapshot) stored).state());
    }

    public JobCoordinatorState jobs(String deployment) {
        return replay(JobCoordinatorState.persistenceId(deployment).id(), JobCoordinatorState.EMPTY,
                (state, stored) -> stored instanceof JobEvent event ? state.apply(event) : (JobCoordinatorState) stored);
    }

    /** All that ever had a deployment, or have its journals. */
    public NavigableSet<String> deploymentNames() {
        JournalExport journals = new JournalExport(store);
        NavigableSet<String> names = new TreeSet<>(journals.deployments());
        names.addAll(journals.idsBelow(Deployment.TYPE_KEY.name() + PersistenceId.DefaultSeparator()));
        return names;
    }

    /** A role of an earlier release may have chosen an id that looks like one of the fabric's. */
    private <S> S replay(String persistenceId, S empty, BiFunction<S, Object, S> apply) {
        AtomicReference<S> state = new AtomicReference<>(empty);
        new JournalExport(store).replay(persistenceId, payload -> {
            if (payload.serializerId() == FabricDurableSerializer.IDENTIFIER) {
                state.set(apply.apply(state.get(), SERIALIZER.fromBinary(payload.bytes(), payload.manifest())));
            }
        });
        return state.get();
    }
}
