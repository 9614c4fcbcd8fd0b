package io.lazuli.fabric.account;

import io.lazuli.api.Attempt;
import io.lazuli.api.Resource;
import io.lazuli.fabric.account.AccountReply.Changed;
import io.lazuli.fabric.account.AccountReply.Found;
import io.lazuli.fabric.account.AccountReply.Listed;
import io.lazuli.fabric.account.AccountReply.Refused;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.kernel.Failures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/** The accounts as one node offers them: makes keys and asks the keeper, again while it moves to another node. Keeps nothing. */
final class ClusterAccountService implements AccountService {

    private final FabricAsking asking;
    private final AccountSettings settings;
    private final ActorRef<AccountKeeper.Command> keeper;
    private final RandomGenerator random;
    private final KeySeal seal;
    private final Optional<String> project;

    ClusterAccountService(
            FabricAsking asking, AccountSettings settings, ActorRef<AccountKeeper.Command> keeper, RandomGenerator random,
            KeySeal seal, Optional<String> project) {
        this.seal = seal;
        this.project = project;
        this.asking = asking;
        this.settings = settings;
        this.keeper = keeper;
        this.random = random;
    }

    @Override
    public CompletionStage<Listed> list(String fromName, int maxAccounts) {
        return ask(Listed.class, settings.askTimeout(), replyTo -> new AccountKeeper.ListAccounts(fromName, maxAccounts, replyTo));
    }

    @Override
    public CompletionStage<Account> get(String name) {
        return ask(Found.class, settings.askTimeout(), replyTo -> new AccountKeeper.Get(name, replyTo)).thenApply(found -> {
            if (project.filter(own -> !own.equals(found.account().project())).isPresent()) {
                Refused refusal = AccountBookState.notFound(name).refusal().orElseThrow();
                throw new FabricException(refusal.code(), refusal.message());
            }
            return found.account();
        });
    }

    @Override
    public CompletionStage<Account> open(Account stored) {
        return seal.open(stored);
    }

    @Override
    public AccountService in(String other) {
        return new ClusterAccountService(asking, settings, keeper, random, seal, Optional.of(other));
    }

    @Override
    public CompletionStage<Changed> move(String name, String to) {
        return change(new AccountRequest.Move(name, to, project));
    }

    @Override
    public CompletionStage<Changed> sealKey(String name, int number, AccountKey stored) {
        return seal.seal(name, stored)
                .thenCompose(sealed -> change(new AccountRequest.RollKey(name, number, sealed, project, Optional.of(stored))));
    }

    @Override
    public CompletionStage<Changed> create(String name) {
        return create(name, AccountKey.random(random), AccountKey.random(random), false);
    }

    /** The second key bears the request's mark. With the stored keys the keeper sees a repetition, and awaits the nodes. */
    @Override
    public CompletionStage<Changed> create(String name, Attempt attempt) {
        return create(name, AccountKey.random(random), AccountKey.random(random).marked(attempt.request()), false)
                .exceptionallyCompose(failure -> !is(FabricErrorCode.ACCOUNT_ALREADY_EXISTS, failure)
                        ? CompletableFuture.failedStage(failure)
                        : madeBy(attempt, name).thenCompose(own -> own.map(stored ->
                                change(new AccountRequest.Create(name, stored.key1(), stored.key2(), stored.project(), false)))
                                .orElseGet(() -> CompletableFuture.failedStage(failure))));
    }

    private CompletionStage<Optional<Account>> madeBy(Attempt attempt, String name) {
        return get(name).thenCompose(stored -> open(stored)
                        .thenApply(clear -> Optional.of(stored).filter(any -> clear.key2().hasMark(attempt.request()))))
                .exceptionallyCompose(failure -> is(FabricErrorCode.ACCOUNT_NOT_FOUND, failure)
                        ? CompletableFuture.completedStage(Optional.empty()) : CompletableFuture.failedStage(failure));
    }

    private static boolean is(FabricErrorCode code, Throwable failure) {
        return Failures.cause(failure) instanceof FabricException known && known.code() == code;
    }

    @Override
    public CompletionStage<Changed> create(String name, AccountKey key1, AccountKey key2, boolean keysOff) {
        return seal.seal(name, key1).thenCompose(sealed1 -> seal.seal(name, key2).thenCompose(sealed2 ->
                change(new AccountRequest.Create(name, sealed1, sealed2, project.orElse(Resource.DEFAULT_PROJECT), keysOff))));
    }

    @Override
    public CompletionStage<Changed> setKey(String name, int number, AccountKey key) {
        return seal.seal(name, key)
                .thenCompose(sealed -> change(new AccountRequest.RollKey(name, number, sealed, project, Optional.empty())));
    }

    @Override
    public CompletionStage<Changed> rollKey(String name, int number) {
        return setKey(name, number, AccountKey.random(random));
    }

    @Override
    public CompletionStage<Changed> switchKeys(String name, boolean off) {
        return change(new AccountRequest.SwitchKeys(name, off, project));
    }

    @Override
    public CompletionStage<Changed> delete(String name) {
        return change(new AccountRequest.Delete(name, project));
    }

    private CompletionStage<Changed> change(AccountRequest request) {
        return ask(Changed.class, settings.confirmTimeout().plus(settings.askTimeout()), replyTo -> new AccountKeeper.Change(request, replyTo));
    }

    private <T extends AccountReply> CompletionStage<T> ask(
            Class<T> wanted, Duration timeout, Function<ActorRef<AccountReply>, AccountKeeper.Command> question) {
        long deadline = asking.deadlineNanos();
        return FabricAsking.answering(() -> asking.again(deadline, () -> asking.ask(keeper, question, timeout).thenApply(reply -> {
            if (reply instanceof Refused refused) {
                throw new FabricException(refused.code(), refused.message());
            }
            return wanted.cast(reply);
        })));
    }
}
