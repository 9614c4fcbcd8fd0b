// Finds the parameters in SQL, as the node does. No DOM.

/** All but the last are what can have a colon that is no parameter. */
const TOKEN = new RegExp([
  /--[^\n\r]*/, /\/\*/, /[eE]'(?:[^'\\]|\\[^]|'')*'?/, /'[^']*'?/, /"[^"]*"?/,
  /(?<tag>\$(?:[a-zA-Z_\x80-\uffff][\w\x80-\uffff]*)?\$)[^]*?(?:\k<tag>|$)/, /[\w\x80-\uffff][\w$\x80-\uffff]*/, /::/,
  /(?<![\w$)\]'"\x80-\uffff]):(?<name>[a-zA-Z_]\w*)/,
].map(({ source }) => source).join('|'), 'g');

/** Comments nest. */
function endOfComment(sql, start) {
  let depth = 1;
  for (const { 0: mark, index } of sql.slice(start).matchAll(/\/\*|\*\//g)) {
    depth += mark === '/*' ? 1 : -1;
    if (depth === 0) return start + index + 2;
  }
  return sql.length;
}

/** Each name once, in the order of their first use. */
export function placeholders(sql) {
  const [names, tokens] = [new Set(), new RegExp(TOKEN)];
  for (let token = tokens.exec(sql); token; token = tokens.exec(sql)) {
    if (token[0] === '/*') tokens.lastIndex = endOfComment(sql, tokens.lastIndex);
    if (token.groups.name) names.add(token.groups.name);
  }
  return [...names];
}
