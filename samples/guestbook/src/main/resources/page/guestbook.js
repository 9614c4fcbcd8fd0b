// What visitors wrote reaches the page only as text, never as markup.
import { base64url, shrink } from './picture.js';

const MAX_ATTEMPTS = 5;
const FIRST_BACKOFF_MILLIS = 250;
const REQUEST_TIMEOUT_MILLIS = 45_000;
const REFRESH_MILLIS = 1500;
const MAX_LOOKUPS_PER_REFRESH = 4;
const TIME = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });

const element = id => document.getElementById(id);
const pause = millis => new Promise(resolve => setTimeout(resolve, millis));

/** The server says that the request itself is wrong, so it is not repeated. */
class Refusal extends Error {}

/** Every request of this page is safe to repeat. */
async function request(url, options = {}) {
  for (let attempt = 1; ; attempt++) {
    try {
      const response = await fetch(url, { ...options, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MILLIS) });
      const json = await response.json();
      if (response.ok) return json;
      throw response.status < 500 ? new Refusal(json.error) : new Error(json.error);
    } catch (error) {
      if (error instanceof Refusal || attempt === MAX_ATTEMPTS) throw error;
      await pause(FIRST_BACKOFF_MILLIS * 2 ** (attempt - 1));
    }
  }
}

// The list

const cards = new Map();
/** Positions of the newest entry of the last refresh, and of the entry that older ones follow. */
let newest = '';
let next = '';

function newCard(entry) {
  const card = element('entry').content.firstElementChild.cloneNode(true);
  const letters = [...entry.name];
  card.dataset.position = entry.position;
  card.style.setProperty('--hue', letters.reduce((hue, letter) => (hue * 31 + letter.codePointAt(0)) % 360, 0));
  card.querySelector('.initial').textContent = letters[0].toUpperCase();
  card.querySelector('bdi').textContent = entry.name;
  card.querySelector('p').textContent = entry.message;
  Object.assign(card.querySelector('time'), { dateTime: entry.signedAt, textContent: TIME.format(new Date(entry.signedAt)) });
  return card;
}

function pictureOf(entry) {
  if (entry.thumbnail !== 'READY') {
    return { NONE: '', PENDING: 'Developing the picture…', FAILED: 'This picture could not be read.' }[entry.thumbnail];
  }
  const link = Object.assign(document.createElement('a'), { href: `pictures/${entry.picture}` });
  link.append(Object.assign(new Image(), { loading: 'lazy', alt: `Picture by ${entry.name}`, src: `thumbnails/${entry.picture}` }));
  return link;
}

function show(entry) {
  let card = cards.get(entry.id);
  if (!card) {
    card = newCard(entry);
    cards.set(entry.id, card);
    const list = element('entries');
    list.insertBefore(card, [...list.children].find(other => other.dataset.position > entry.position) ?? null);
  }
  // Answers can overtake each other: a finished picture stays.
  if (card.dataset.thumbnail !== entry.thumbnail && card.dataset.thumbnail !== 'READY') {
    card.dataset.thumbnail = entry.thumbnail;
    card.querySelector('.picture').replaceChildren(pictureOf(entry));
  }
  return card;
}

function notify(text) {
  if (element('notice').textContent !== text) element('notice').textContent = text;
}

function continueAt(position) {
  next = position;
  element('older').hidden = !next;
}

async function refresh() {
  const page = await request('entries');
  // If more than a page is new, the list begins anew, so that it has no gap.
  if (page.next && (!newest || page.next < newest)) {
    cards.clear();
    element('entries').replaceChildren();
    continueAt(page.next);
  }
  newest = page.entries[0]?.position ?? '';
  const fresh = page.entries.map(show);
  notify(cards.size ? '' : 'The pages are still blank. Be the first to sign.');
  element('instance').textContent = ` · last answer from ${page.instance}`;
  const waiting = [...cards].filter(([, card]) => card.dataset.thumbnail === 'PENDING' && !fresh.includes(card));
  for (const [id] of waiting.slice(-MAX_LOOKUPS_PER_REFRESH)) show(await request(`entries/${id}`));
}

async function showOlder() {
  const after = next;
  const page = await request(`entries?after=${after}`);
  if (after !== next) return;
  page.entries.map(show)[0]?.focus();
  continueAt(page.next);
}

const unreachable = () => notify('The guestbook does not answer at the moment.');

// The form

const newId = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');

/** Stays the same until the server has confirmed the entry, so that no repeat can make a second one. */
let id = newId();
/** The chosen picture's data URL, or '' for none. Rejected while a file is found to be no picture. */
let picture = Promise.resolve('');
let signing = false;

function tell(text, className = '') {
  Object.assign(element('status'), { textContent: text, className });
}

function removePicture() {
  picture = Promise.resolve('');
  element('file').value = '';
  element('preview').hidden = element('remove').hidden = true;
}

async function choosePicture() {
  const file = element('file').files[0];
  if (!file) return removePicture();
  const chosen = picture = shrink(file).catch(() => {
    throw new Refusal(`${file.name} is not a picture that this browser can read.`);
  });
  try {
    const url = await chosen;
    if (chosen !== picture) return;
    element('preview').src = url;
    element('preview').hidden = element('remove').hidden = false;
    tell('');
  } catch (error) {
    if (chosen !== picture) return;
    removePicture();
    tell(error.message, 'error');
  }
}

function setSigning(value) {
  signing = element('name').readOnly = element('message').readOnly = element('file').disabled = value;
  element('sign').setAttribute('aria-disabled', value);
}

async function sign(event) {
  event.preventDefault();
  if (signing) return;
  setSigning(true);
  tell('Signing…');
  try {
    const form = { id, name: element('name').value, message: element('message').value, picture: base64url(await picture) };
    // The header allows the gateway to repeat this POST on another instance.
    const entry = await request('entries', { method: 'POST', headers: { 'Idempotency-Key': id }, body: new URLSearchParams(form) });
    id = newId();
    element('form').reset();
    removePicture();
    tell('Thank you! You are in the book.');
    notify('');
    show(entry).scrollIntoView({ block: 'nearest' });
  } catch (error) {
    tell(error instanceof Refusal ? error.message : 'No answer. Please sign again: you will appear only once.', 'error');
  } finally {
    setSigning(false);
  }
}

element('form').addEventListener('submit', sign);
element('file').addEventListener('change', choosePicture);
element('older').addEventListener('click', () => showOlder().catch(unreachable));
element('remove').addEventListener('click', () => {
  removePicture();
  element('file').focus();
});

async function keepFresh() {
  if (!document.hidden) await refresh().catch(unreachable);
  setTimeout(keepFresh, REFRESH_MILLIS);
}

keepFresh();
