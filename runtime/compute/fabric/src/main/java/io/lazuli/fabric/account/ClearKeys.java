package io.lazuli.fabric.account;

import io.lazuli.kernel.Blocking;
import io.lazuli.service.keys.Keyring;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Seals the keys of accounts that were made before the cloud had a master key. It blocks. */
public record ClearKeys(AccountService accounts, Keyring keyring) {

    private static final Logger LOG = LoggerFactory.getLogger(ClearKeys.class);

    public void seal() {
        Optional<String> from = Optional.of("").filter(first -> keyring.generation() > 0);
        while (from.isPresent()) {
            AccountReply.Listed page = Blocking.await(accounts.list(from.get(), AccountKeeper.MAX_PAGE));
            page.accounts().stream().filter(account -> account.phase() == Account.Phase.ACTIVE).forEach(this::seal);
            from = page.next();
        }
    }

    private void seal(Account account) {
        for (int number = 1; number <= 2; number++) {
            if (!account.key(number).isSealed()) {
                Blocking.await(accounts.sealKey(account.name(), number, account.key(number)));
                LOG.info("key {} of account {} is encrypted now; it was stored in clear, so roll it", number, account.name());
            }
        }
    }
}
