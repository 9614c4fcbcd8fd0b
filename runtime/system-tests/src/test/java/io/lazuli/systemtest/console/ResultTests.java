package io.lazuli.systemtest.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testsupport.TestSeed;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the pages of databases and reports decide without a node: charts, digits, typed times, and the parameters of SQL. */
abstract class ResultTests extends ConsoleTests {

    private static final String MODULES = """
            const { chartOf, withGroups } = await import('/console/views/results/shape.js');
            const { placeholders } = await import('/console/views/results/placeholders.js');
            const { momentText, readMoment, ZONES } = await import('/console/views/databases/moment.js');
            const wrong = [];
            const check = (got, wanted) => JSON.stringify(got) === JSON.stringify(wanted)
              || wrong.push(`${JSON.stringify(got)} is not ${JSON.stringify(wanted)}`);
            const random = below => (seed = seed * 48271 % 2147483647) % below;
            const pick = list => list[random(list.length)];
            """;

    @Test
    void theChartFitsTheColumnsAndSaysWhatItLeavesOut() {
        assertHolds("""
                const chart = (kinds, ...rows) =>
                  chartOf({ columns: kinds.split(' ').map(kind => ({ name: kind, kind })), rows });
                const drawn = shape => shape.panels.map(panel => panel.map(series => series.values));
                check(chart('number', ['1']).kind, 'values');
                check(chart('number number', ['1', '2']).kind, 'values');
                check(chart('number number', ['2025', '1'], ['2026', '2']).labels, [['2025'], ['2026']]);
                check([chart('time number'), chart('text text', ['a', 'b']), chart('number', ['1'], ['2'])], [null, null, null]);

                const lines = chart('number time', ['3', '2026-03-02'], ['NaN', '2026-03-01 12:00:00.5+00'], ['9', 'infinity'],
                  ['9', null], ['9', '0044-03-15 BC'], ['-1', '2026-03-01']);
                check([lines.kind, drawn(lines), lines.notes.length], ['lines', [[[-1, null, 3]]], 2]);
                const byName = chart('time text number', ['2026-03-02', 'a', '2'], ['2026-03-01', 'a', '1'],
                  ['2026-03-01', 'b', '3'], ['2026-03-02', 'b', '4']);
                check(drawn(byName), [[[1, 2], [3, 4]]]);

                check(drawn(chart('text number number', ['a', '-1', '2'], ['b', 'Infinity', null])), [[[-1, null], [2, null]]]);
                check(drawn(chart('text number number', ['a', '1', '1000'])), [[[1]], [[1000]]]);
                const many = chart('text number', ...Array(31).fill(['a', '1']));
                check([many.labels.length, many.notes], [30, ['The chart has the first 30 rows.']]);
                """);
    }

    @Test
    void aLargeNumberKeepsEveryDigit() {
        assertHolds("""
                check(['-1234.56789', '123', '123456', 'NaN', '1.2345e+30'].map(withGroups),
                  ['-1,234.56789', '123', '123,456', 'NaN', '1.2345e+30']);
                for (let i = 0; i < 500; i++) {
                  const whole = BigInt(pick(['1', '-9']) + Array.from({ length: random(60) }, () => random(10)).join(''));
                  const fraction = pick(['', '.000100']);
                  check(withGroups(whole + fraction), whole.toLocaleString('en') + fraction);
                }
                """);
    }

    @Test
    void aTypedTimeHasOneMeaningOrIsRefused() {
        assertHolds("""
                const [spring, autumn] = [Date.UTC(2026, 2, 29, 1), Date.UTC(2026, 9, 25, 1)];
                const berlin = millis => millis >= spring && millis < autumn ? 120 : 60;
                const read = text => readMoment(text, berlin).problem ?? new Date(readMoment(text, berlin).millis);
                check(read('2026-07-01 9:05'), '2026-07-01T07:05:00.000Z');
                check(read(' 2026-07-01T09:05:01.123456-05:30'), '2026-07-01T14:35:01.123Z');
                check(read('2026-10-25 02:30'), 'The clocks showed that time twice. Add +02:00 or +01:00 to it.');
                check(read('2026-03-29 02:30'), 'The clocks were put forward over that time.');
                check(read('2026-02-30 10:00'), 'There is no such day or time.');
                check(read('yesterday'), 'Write the time as 2026-03-01 14:05:09.');
                for (let i = 0; i < 500; i++) {
                  const millis = pick([spring, autumn]) + random(20_000_000) - 10_000_000;
                  check(readMoment(momentText(millis, pick([berlin, ZONES.utc, () => -570])), berlin), { millis });
                }
                """);
    }

    @Test
    void onlyAColonOutsideOfTextsAndCommentsIsAParameter() {
        assertHolds("""
                const others = ['x::date', "':a'", "'it''s :b'", '"c:d"', '-- :e\\n', '/* /* :f */ :g */', '$$ :h $$',
                  '$t$ $$ :i $t$', "E'\\\\' :j'", "'\\\\'", 'a$b$', 'list[1:k]'];
                for (let i = 0; i < 500; i++) {
                  const parts = Array.from({ length: random(12) }, () => pick([...others, ':one', ':Two_2']));
                  const names = new Set(parts.filter(part => part.startsWith(':')).map(part => part.slice(1)));
                  check([parts, placeholders(parts.join(' '))], [parts, [...names]]);
                }
                """);
    }

    private void assertHolds(String script) {
        int seed = Math.floorMod(TestSeed.get(), Integer.MAX_VALUE - 1);
        page.navigate(origin + "/console/theme.js");
        assertEquals(List.of(), page.evaluate("async seed => { seed++;" + MODULES + script + "return wrong.slice(0, 5); }", seed),
                "seed " + seed);
    }
}
