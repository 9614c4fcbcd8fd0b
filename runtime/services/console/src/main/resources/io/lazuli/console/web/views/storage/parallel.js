/** Runs `action` for each item, at most `limit` at once. A failure starts no more, and is thrown when the others end. */
export async function inParallel(items, limit, action) {
  const remaining = items[Symbol.iterator]();
  const failures = [];
  const work = async () => {
    for (let next = remaining.next(); !next.done && failures.length === 0; next = remaining.next()) await action(next.value);
  };
  await Promise.all(Array.from({ length: limit }, () => work().catch(error => failures.push(error))));
  if (failures.length > 0) throw failures[0];
}
