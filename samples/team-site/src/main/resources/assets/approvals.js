// An answer to an approval names the version of the item that the page shows at that moment.

document.addEventListener('formdata', ({ target, formData }) => {
  if ('answer' in target.dataset) formData.set('shown', document.querySelector('[data-version]')?.dataset.version ?? '');
}, { capture: true });
