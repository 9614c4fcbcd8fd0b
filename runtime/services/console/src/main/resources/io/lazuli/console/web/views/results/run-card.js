/** The card in which a query that the user starts shows its result or its failure. */
import { card, h, loadingState, notice, patch, plural, sentence, setChildren } from '../../ui/index.js';
import { resultView, sourceText } from './result.js';

/** PostgreSQL's messages have names in which case and spaces count. */
export const failureNotice = (error, title = 'The query has failed') =>
  notice({ tone: 'bad', title }, h('div', { class: 'user-text' }, sentence(error.message)));

/** `element.run(ask)` shows what `ask(signal)` gives, and drops a run that is still under way. `actions` come with a result. */
export function runCard({ label, actions, signal }) {
  const result = resultView({ label, signal });
  const [source, tools, body] = [h('span', { role: 'status' }), h('div', { class: 'row' }, actions), h('div')];
  const element = Object.assign(card({ title: 'Result', subtitle: source, flush: true, actions: tools }, body), { hidden: true });
  let running;
  element.run = async ask => {
    running?.abort();
    running = new AbortController();
    const run = AbortSignal.any([signal, running.signal]);
    [element.hidden, tools.hidden, body.ariaBusy] = [false, !result.isConnected, true];
    if (!result.isConnected) setChildren(body, loadingState('Running…'));
    try {
      const answer = await ask(run);
      if (!result.isConnected) setChildren(body, result);
      result.show(answer);
      patch(source, `${plural(answer.rows.length, 'row')}${answer.cutOff ? ', cut off,' : ''} in ${sourceText(answer)}`);
    } catch (error) {
      if (run.aborted) return;
      patch(source);
      setChildren(body, h('div', { class: 'result-part', role: 'alert' }, failureNotice(error)));
    }
    [tools.hidden, body.ariaBusy] = [!result.isConnected, null];
  };
  return element;
}
