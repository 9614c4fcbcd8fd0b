// What the workers and the client of DurableEntityTrialIT share.
import sdk from '@microsoft/durabletask-js';
import { range } from '../hub.mjs';

export const HUB = 'bank';
export const ACCOUNTS = range(16).map(String);
export const OPENING_BALANCE = 1000;
export const account = key => new sdk.EntityInstanceId('account', key);
// Each sender of numbered signals has a journal: the accounts, "client" and "workflow".
export const journal = sender => new sdk.EntityInstanceId('journal', sender);
