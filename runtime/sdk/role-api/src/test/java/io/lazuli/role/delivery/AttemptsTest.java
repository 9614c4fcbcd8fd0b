package io.lazuli.role.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.RoleMessage;
import io.lazuli.role.RoleQueue.Message;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttemptsTest {

    private static final QueueOptions OPTIONS = new QueueOptions("mail", 1, 1_000, true, 1_500, 30_000);

    @ParameterizedTest
    @CsvSource({"1,2", "2,3", "3,6", "13,3600", "65,3600", "999,3600"})
    void delaysDoubleUpToAnHour(int attempt, long seconds) {
        assertEquals(new Outcome.Retry(Duration.ofSeconds(seconds)), failed(attempt, new IOException()));
    }

    @ParameterizedTest
    @CsvSource({"{plain},1,not Base64", "/w==,1,not of UTF-8", "aGk=,1001,left no result"})
    void whatCannotBeHandledIsPoisonWithoutACall(String text, int dequeues, String cause) {
        Outcome outcome = Attempts.make(OPTIONS, new Message("id", "", dequeues, text), message -> new Outcome.Done());
        assertTrue(assertInstanceOf(Outcome.Poison.class, outcome).error().contains(cause));
    }

    @Test
    void anyTextIsDecodedAndAnyErrorFitsBesideAMessage() {
        Random random = new Random(TestSeed.get());
        for (int i = 0; i < 100; i++) {
            String any = "x" + random.ints(random.nextInt(2_000), 0, 0x12000).mapToObj(Character::toString)
                    .collect(Collectors.joining());
            String error = ((Outcome.Poison) failed(1_000, new IOException("outer", new IOException(any)))).error();
            assertTrue(error.contains("outer; caused by") && error.getBytes(StandardCharsets.UTF_8).length <= 4_096);
            assertTrue(StandardCharsets.UTF_8.newEncoder().canEncode(error) && error.chars().allMatch(c -> c >= ' '));

            String text = new String(any.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
            String encoded = (random.nextBoolean() ? Base64.getMimeEncoder() : Base64.getEncoder().withoutPadding())
                    .encodeToString(((random.nextBoolean() ? "\uFEFF" : "") + text).getBytes(StandardCharsets.UTF_8));
            assertEquals(new Outcome.Done(), Attempts.make(OPTIONS, new Message("id", "", 1, encoded), message -> {
                assertEquals(text, message.text());
                return new Outcome.Done();
            }));
        }
    }

    private static Outcome failed(int attempt, Throwable failure) {
        return Attempts.failed(OPTIONS, new RoleMessage("id", "", attempt, OPTIONS.maxAttempts()), failure, false);
    }
}
