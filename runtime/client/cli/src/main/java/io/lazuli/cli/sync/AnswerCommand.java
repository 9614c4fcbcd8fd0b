package io.lazuli.cli.sync;

import io.lazuli.sync.Question;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "answer", description = "Answers the question that has stopped a folder. 'lazuli sync status' shows it.")
final class AnswerCommand extends FolderCommand {

    @Parameters(index = "0", paramLabel = "DIR", description = "The synced folder.")
    private String folder;

    @Parameters(index = "1", paramLabel = "delete|merge|restored",
            description = "Carry out the deletions; or delete nothing, and give each side what it lacks; "
                    + "or do that, and prefer the files of a restored container to newer ones.")
    private Question.Answer answer;

    @Override
    int run() {
        folders().answer(pathOf(folder), answer);
        console().print("Answered. A sync that waits goes on now, and any other at its next start.");
        return 0;
    }
}
