/**
 * The shared components, for one import. Each file describes its own. Classes for layout, from base.css:
 * stack (column), row (wrapping line), spacer, grid (cards side by side), toolbar, muted, small, mono, num, truncate, wrap,
 * nowrap, sr-only, hide-on-phone, code (a block). Colours are variables: --text --muted --surface --surface-2 --border
 * --accent, --ok --warn --bad --info (each also with -soft, as a background), and --series-1 to --series-8.
 */
export * from './button.js';
export * from './chart.js';
export * from './dialog.js';
export * from './dom.js';
export * from './drop-zone.js';
export * from './form.js';
export * from './format.js';
export * from './icons.js';
export * from './layout.js';
export * from './states.js';
export * from './table.js';
export * from './toast.js';
