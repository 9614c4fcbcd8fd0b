package io.lazuli.meter.routes;

import io.lazuli.api.Name;
import io.lazuli.kernel.Blocking;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Charges;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.usage.Owner;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Catches misspelled names. Each function takes a name, and its stage fails with the error to answer if there is none such. */
public record KnownOwners(Function<String, CompletionStage<?>> account, Function<String, CompletionStage<?>> deployment) {

    /** An owner that is gone is known while it has tags, or charges in the open month. Blocks. */
    void require(Owner owner, Billing billing, Payers payers) {
        Charges charges = billing.charges(billing.openMonth(), payers);
        String name = payers.holdingOf(owner.toString());
        if (!charges.tags().containsKey(name) && charges.lines().stream().noneMatch(line -> line.owner().equals(name))) {
            switch (owner.kind()) {
                case ACCOUNT -> Blocking.await(account.apply(Name.ACCOUNT.checked(owner.name())));
                case DEPLOYMENT -> Blocking.await(deployment.apply(Name.DEPLOYMENT.checked(owner.name())));
            }
        }
    }
}
