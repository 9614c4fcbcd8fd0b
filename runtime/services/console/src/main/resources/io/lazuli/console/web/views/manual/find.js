/**
 * Full-text search in the manual's sections: [{ page, pageTitle, id, title, text, summary }]. The first section of a page has
 * the page's question from the index as its summary, which counts as a part of its title.
 */

const MAX_WORDS = 8;
const MAX_COUNTED = 5;
const EXCERPT_CHARS = 200;
const CHARS_BEFORE_MATCH = 30;
const WEIGHTS = { title: 12, pageTitle: 6, phraseInTitle: 20, phraseInText: 6, pageStart: 8 };

const escapeRegExp = text => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
const wordsOf = query => query.toLowerCase().split(/\s+/).filter(Boolean).slice(0, MAX_WORDS);

/** The sections that have every word of the query, best first, each with an `excerpt` around the first match. */
export function find(sections, query) {
  const hits = findWords(sections, query);
  // The questions say "restore" and "add" where people type "restoring" and "adding".
  return hits.length > 0 ? hits : findWords(sections, query.replace(/(?<=\w{3})ing\b/gi, ''));
}

function findWords(sections, query) {
  const words = wordsOf(query);
  const phrase = words.join(' ');
  return words.length === 0 ? [] : sections.flatMap(section => {
    const shown = `${section.summary} ${section.text}`.trim();
    const [title, pageTitle, text] =
      [`${section.title} ${section.summary}`, section.pageTitle, shown].map(part => part.toLowerCase());
    const scores = words.map(word => WEIGHTS.title * title.includes(word) + WEIGHTS.pageTitle * pageTitle.includes(word)
      + Math.min(MAX_COUNTED, text.split(word).length - 1));
    if (scores.includes(0)) return [];
    const score = scores.reduce((a, b) => a + b) + WEIGHTS.phraseInText * text.includes(phrase)
      + title.includes(phrase) * (WEIGHTS.phraseInTitle + WEIGHTS.pageStart * !section.id);
    const at = [phrase, ...words].map(wanted => text.indexOf(wanted)).find(index => index >= 0) ?? 0;
    return { ...section, score, excerpt: excerpt(shown, at) };
  }).sort((a, b) => b.score - a.score);
}

function excerpt(text, at) {
  const from = at <= CHARS_BEFORE_MATCH ? 0 : text.lastIndexOf(' ', at - CHARS_BEFORE_MATCH) + 1;
  const to = text.indexOf(' ', from + EXCERPT_CHARS);
  return (from > 0 ? '… ' : '') + (to < 0 ? text.slice(from) : `${text.slice(from, to)} …`);
}

/** Cuts a text into pieces. Those at odd positions are words of the query. */
export const splitAtMatches = (text, query) => text.split(new RegExp(`(${wordsOf(query).map(escapeRegExp).join('|')})`, 'i'));
