import { toastError } from './toast.js';

/** A handler for a button that opens a dialog: the button is not busy meanwhile, and a failure still becomes a toast. */
export const detached = work => (...values) => { work(...values).catch(toastError); };
