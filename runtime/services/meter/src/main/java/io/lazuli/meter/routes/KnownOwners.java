package io.lazuli.meter.routes;

import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import io.lazuli.kernel.Blocking;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Charges;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.usage.Owner;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Catches misspelled names. Each function takes a name, and its stage fails with the error to answer if there is none such.
 *
 * @param isDatabase may block
 */
public record KnownOwners(Function<String, CompletionStage<?>> account, Function<String, CompletionStage<?>> deployment,
        Predicate<String> isDatabase) {

    /** An owner that is gone is known while it has tags, or charges in the open month. Blocks. */
    void require(Owner owner, Billing billing, Payers payers) {
        Charges charges = billing.charges(billing.openMonth(), payers);
        String name = payers.holdingOf(owner.toString());
        if (!charges.tags().containsKey(name) && charges.lines().stream().noneMatch(line -> line.owner().equals(name))) {
            switch (owner.kind()) {
                case ACCOUNT -> Blocking.await(account.apply(Name.ACCOUNT.checked(owner.name())));
                case DEPLOYMENT -> Blocking.await(deployment.apply(Name.DEPLOYMENT.checked(owner.name())));
                case DATABASE -> {
                    if (!isDatabase.test(owner.name())) {
                        throw Resource.database(owner.name()).notFound();
                    }
                }
            }
        }
    }
}
