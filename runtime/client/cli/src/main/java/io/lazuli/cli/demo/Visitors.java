package io.lazuli.cli.demo;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * People who sign the guestbook and then read it. They arrive at a constant rate, without waiting for each other. Only when
 * {@link #MAX_INSIDE} wait for answers do further ones stay away, so that they do not overload a slow machine.
 */
final class Visitors implements AutoCloseable {

    static final int PER_SECOND = 5;
    static final int MAX_INSIDE = 10 * PER_SECOND;

    private static final int VISITORS_PER_PICTURE = 3;
    private static final List<String> NAMES = List.of(
            "Ada", "Björn", "Chidi", "Dolores", "Émile", "Farah", "Γιώργος", "Hana", "Ірина", "João", "Kenji", "Łucja", "Mei");
    private static final List<String> MESSAGES = List.of(
            "Greetings from the hills. The view was worth every step.", "Just passing through. What a friendly place!",
            "They say that a node died while I was here. I noticed nothing.", "Schöne Grüße, und bis zum nächsten Mal!",
            "Came for five minutes, stayed for the sunset.", "¡Qué bonito! Volveremos pronto.", "Thank you for having us <3");

    private final GuestbookClient client;
    private final ScheduledExecutorService arrivals = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService visits = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger arrived = new AtomicInteger();
    private final Semaphore room = new Semaphore(MAX_INSIDE);
    private final AtomicInteger stayedAway = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    Visitors(GuestbookClient client) {
        this.client = client;
    }

    /** The first visitor comes alone: that signature creates the table and the container. */
    void start() {
        visit();
        arrivals.scheduleAtFixedRate(() -> visits.execute(this::arrive), 0, 1000 / PER_SECOND, TimeUnit.MILLISECONDS);
    }

    private void arrive() {
        if (!room.tryAcquire()) {
            stayedAway.incrementAndGet();
            return;
        }
        try {
            visit();
        } finally {
            room.release();
        }
    }

    private void visit() {
        int number = arrived.getAndIncrement();
        String id = UUID.randomUUID().toString();
        byte[] picture = number % VISITORS_PER_PICTURE == 0 ? Postcard.jpeg(new SplittableRandom(number)) : new byte[0];
        if (client.sign(id, NAMES.get(number % NAMES.size()), MESSAGES.get(number % MESSAGES.size()), picture)) {
            acknowledged.add(id);
        }
        client.readNewest();
    }

    int stayedAway() {
        return stayedAway.get();
    }

    /** The ids of the signatures so far. */
    Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** Lets nobody else in, and waits for those who are there. */
    @Override
    public void close() {
        arrivals.close();
        visits.close();
    }
}
