/** Addresses of views: '#/PATH?QUERY'. */

/** '?a=1&b=2', or ''. Leaves out undefined, null and ''. */
export function queryString(values = {}) {
  const pairs = Object.entries(values).filter(([, value]) => value !== undefined && value !== null && value !== '');
  return pairs.map(([name, value], i) => `${i ? '&' : '?'}${encodeURIComponent(name)}=${encodeURIComponent(value)}`).join('');
}

/** href(['storage', account, 'containers', name], { prefix }) gives the link to a view, with every part encoded. */
export const href = (segments, query) => `#/${segments.map(encodeURIComponent).join('/')}${queryString(query)}`;

/** The path (still encoded) and the query (a plain object) of the address bar. */
export function here() {
  const [, path, query] = /^#?([^?]*)\??(.*)$/s.exec(location.hash);
  return { path: path.replace(/(.)\/$/, '$1') || '/', query: Object.fromEntries(new URLSearchParams(query)) };
}

/** The link to the current view with some values of its query changed; null removes one. */
export function hrefWith(changes) {
  const { path, query } = here();
  return `#${path}${queryString({ ...query, ...changes })}`;
}

/** Goes to a link of `href`. With `replace`, the back button skips the view that is left. */
export function navigate(link, { replace = false } = {}) {
  if (replace) location.replace(link);
  else location.hash = link;
}
