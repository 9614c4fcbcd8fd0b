package io.lazuli.bench;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Made-up orders and letters. Their words are as unevenly frequent as those of a language. */
final class SiteData {

    static final List<String> STAGES = List.of("New", "Offered", "Ordered", "Sent", "Paid");
    /** Each row and each document has it. */
    static final String COMMON_WORD = "Müller";
    /** One in a hundred has it. */
    static final String RARE_WORD = "Quokka";

    private static final int VOCABULARY = 50_000;
    private static final int WORDS_OF_DOCUMENT = 500;
    private static final int CUSTOMERS = 1_000;

    private final Random random = new Random(1);

    static String customers() {
        return IntStream.range(0, CUSTOMERS).mapToObj(number -> "Customer " + number)
                .collect(Collectors.joining("\n", "Title\n", "\n"));
    }

    String orders(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> String.join(",", "Order " + words(2),
                STAGES.get(random.nextInt(STAGES.size())), BigDecimal.valueOf(random.nextInt(1_000_000), 2).toString(),
                LocalDate.ofEpochDay(20_000 + random.nextInt(1_000)).toString(), "alice", "Customer " + random.nextInt(CUSTOMERS),
                marks(number) + words(8))).collect(Collectors.joining("\n", "Title,Stage,Sum,Due,Owner,Customer,Notes\n", "\n"));
    }

    String letter(int number) {
        return marks(number) + words(WORDS_OF_DOCUMENT);
    }

    private static String marks(int number) {
        return COMMON_WORD + " " + (number % 100 == 0 ? RARE_WORD + " " : "");
    }

    private String words(int count) {
        return random.doubles(count).mapToObj(chance -> "w" + Integer.toString(36 * 36 * (int) Math.pow(VOCABULARY, chance), 36))
                .collect(Collectors.joining(" "));
    }
}
