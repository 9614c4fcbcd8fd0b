// Applies the chosen theme before the first paint, which a module would be too late for.
try {
  document.documentElement.dataset.theme = localStorage.getItem('lazuli-theme') ?? '';
} catch {
  // The browser keeps nothing for this site: the system's theme applies.
}
