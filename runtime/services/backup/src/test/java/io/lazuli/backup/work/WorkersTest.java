package io.lazuli.backup.work;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class WorkersTest {

    @Test
    void closingLetsATaskCleanUpAfterAnotherHasFailed() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch cleaning = new CountDownLatch(1);
        CountDownLatch answer = new CountDownLatch(1);
        AtomicBoolean hasCleanedUp = new AtomicBoolean();
        Workers workers = new Workers(2);
        workers.run(() -> {
            begun.countDown();
            try {
                await(new CountDownLatch(1));
            } finally {
                hasCleanedUp.set(Interrupts.cleanUp(() -> {
                    cleaning.countDown();
                    await(answer);
                }));
            }
        });
        begun.await();
        workers.run(() -> {
            throw new IllegalStateException("the disk is full");
        });
        cleaning.await();

        Thread owner = Thread.ofPlatform().start(workers::close);
        while (owner.isAlive() && owner.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        answer.countDown();
        owner.join();

        assertTrue(hasCleanedUp.get());
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw Interrupts.failure();
        }
        Interrupts.check();
    }
}
