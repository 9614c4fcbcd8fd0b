package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.lists.Operator;
import java.util.List;
import java.util.stream.Stream;

/** What the designer's form shows of a rule. */
public record Designer(String name, Trigger trigger, List<Clause> clauses, List<Block> blocks, List<Choice> choices) {

    private static final Span DEADLINE = new Span(7, Span.Unit.DAYS);
    private static final Span REMINDER = new Span(2, Span.Unit.DAYS);

    /** A condition, with its value as it is typed. */
    public record Clause(long columnId, Operator operator, String typed) {}

    /** An action. @param kind its name in the form @param typed the value that it sets */
    public record Block(String kind, Action action, String typed) {}

    /** Somebody whom an action can name. */
    public record Choice(Who who, String text) {}

    static Design blank() {
        return new Design("", new Trigger(Trigger.On.ADDED, List.of(), 0, Trigger.Documents.ALL), List.of());
    }

    static Designer of(Design design, Wording wording, List<Choice> choices) {
        return new Designer(design.name(), design.trigger(), design.trigger().conditions().stream()
                .map(one -> new Clause(one.columnId(), one.operator(), wording.typed(one.columnId(), one.value()))).toList(),
                design.actions().stream().map(action -> block(action,
                        action instanceof Action.SetValue set ? wording.typed(set.columnId(), set.value()) : "")).toList(),
                choices);
    }

    private static Block block(Action action, String typed) {
        return new Block(switch (action) {
            case Action.Ask ask -> "ask";
            case Action.SetValue set -> "set";
            case Action.Notify notify -> "notify";
            case Action.Webhook webhook -> "webhook";
        }, action, typed);
    }

    /** The page copies these when a condition or an action is added. */
    public Clause newClause() {
        return new Clause(0, Operator.IS, "");
    }

    public List<Block> newBlocks() {
        return Stream.of(new Action.Ask(When.ALWAYS, Who.AUTHOR, DEADLINE, REMINDER), new Action.SetValue(When.ALWAYS, 0, ""),
                new Action.Notify(When.ALWAYS, Who.AUTHOR, ""), new Action.Webhook(When.ALWAYS, ""))
                .map(action -> block(action, "")).toList();
    }
}
