package io.lazuli.samples.teamsite.sheets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Seeded;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows are written as their name, company, mail address, phone number and address, with slashes between them. */
class ImportPlannerTest {
    private static final List<String> PURPOSES = List.of("name", "company", "mail", "phone", "address");
    private static final long STORED_ID = 7;

    private static Map<Long, String> values(String row) {
        List<String> cells = List.of(row.split("/", -1));
        return IntStream.range(0, cells.size()).boxed().filter(index -> !cells.get(index).isEmpty())
                .collect(Collectors.toMap(index -> index + 1L, cells::get));
    }

    private static Plan plan(String listPurpose, List<String> stored, List<String> file, Map<String, String> form) {
        TeamList list = new TeamList(1, null, "List", listPurpose, IntStream.range(0, PURPOSES.size()).mapToObj(index ->
                new Column(index + 1, PURPOSES.get(index), ColumnType.TEXT, index == 0, List.of(), "", 0, PURPOSES.get(index)))
                .toList());
        ImportPlanner planner = new ImportPlanner(list, IntStream.range(0, file.size()).mapToObj(index ->
                new RowReader.Entry(new Sheet.Line(index + 2, List.of(), 0), values(file.get(index)), "")).toList(),
                new Options(form));
        IntStream.range(0, stored.size()).forEach(index -> planner.see(STORED_ID + index, values(stored.get(index))));
        return planner.plan();
    }

    @ParameterizedTest
    @CsvSource({"contacts,Michael Bauer//a@example.org,Michael Baur//b@example.org", "contacts,Thomas Martin/1,Martin Thomas/1",
        "contacts,Eva Lang/1/a@example.org,Eva Lang/1/b@example.org", "contacts,Eva Lang/1///Bonn,Eva Lang/1///Kiel",
        "contacts,Eva Lang//info@example.org,Udo Kurz//info@example.org", "contacts,Eva Lang,Eva Lang",
        "contacts,Eva Lang/1,Eva Lang/2", "companies,Bauer GmbH,Baur AG", "companies,Bauer GmbH,Bauer AG",
        "companies,Bauer GmbH////Bonn,Bauer GmbH////Kiel", "'',Maße,Masse", "'',Müller,Muller"})
    void whatIsOnlySimilarIsAddedWhateverBecomesOfDuplicates(String list, String one, String other) {
        for (Duplicates handling : Duplicates.values()) {
            Map<String, String> form = Map.of("duplicates", handling.name());
            Plan beside = plan(list, List.of(one), List.of(other), form);
            assertEquals(List.of(values(other)), beside.additions(), handling.name());
            assertEquals(Map.of(), beside.changes());
            assertEquals(list.isEmpty() && handling == Duplicates.ADD ? 0 : 1, beside.similar().size());
            assertEquals(List.of(values(one), values(other)), plan(list, List.of(), List.of(one, other), form).additions());
        }
    }

    @Test
    void anAnswerCountsOnlyForTheRowThatThePreviewNamed() {
        List<String> stored = List.of("Ada Byron//a@example.org");
        List<String> file = List.of("Ada Lovelace//a@example.org/030 123456");
        String field = plan("contacts", stored, file, Map.of()).similar().getFirst().field();
        Plan filled = plan("contacts", stored, file, Map.of(field, "FILL"));
        assertEquals(List.of(), filled.additions());
        assertEquals(values("///030 123456"), filled.changes().get(STORED_ID).valuesFor(values(stored.getFirst())));
        assertEquals(Map.of(), plan("contacts", List.of("Bob", stored.getFirst()), file, Map.of(field, "FILL")).changes());
        assertEquals(1, plan("contacts", stored, file, Map.of("similar", "SKIP")).leftOut().size());
    }

    @Test
    void aRowWithoutANameUpdatesTheOneWithItsMailAddress() {
        assertEquals(Set.of(STORED_ID), plan("contacts", List.of("Ada//a@example.org"), List.of("//a@example.org/030 123456"),
                Map.of("duplicates", "UPDATE")).changes().keySet());
    }

    @Test
    void anUntouchedFormChangesNoRowDropsNoValueAndAddsNothingASecondTime() {
        Random random = Seeded.random();
        Supplier<List<String>> rows = () -> Stream.generate(() -> Stream.of("Eva Lang,Lang Eva,Eva Lange", "1,2",
                        ",a@example.org,b@example.org", ",030 123456,+49 30 123456", ",Bonn,Kiel").map(all -> all.split(","))
                .map(all -> all[random.nextInt(all.length)]).collect(Collectors.joining("/"))).limit(random.nextInt(8)).toList();
        for (int round = 0; round < 500; round++) {
            List<String> stored = rows.get();
            List<String> file = rows.get();
            Plan plan = plan("contacts", stored, file, Map.of());
            List<String> after = Stream.concat(stored.stream(),
                    file.stream().filter(row -> plan.additions().contains(values(row)))).toList();
            assertEquals(Map.of(), plan.changes());
            assertTrue(file.stream().allMatch(row -> after.stream()
                    .anyMatch(kept -> values(kept).entrySet().containsAll(values(row).entrySet()))), stored + " " + file);
            assertEquals(List.of(), plan("contacts", after, after, Map.of()).additions());
        }
    }
}
