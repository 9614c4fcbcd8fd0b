// Gives the issuer's own form the proof without which the session's cookie opens nothing, and the fragment of the address.
(() => {
  const STORED = 'lazuli-sign-in-proof';
  const field = document.querySelector('input[name=proof]');
  const { address } = document.currentScript.dataset;
  // A redirect hands the fragment on, so the application gets it after the sign-in.
  field.form.action += location.hash;
  if (address) history.replaceState(null, '', address + location.hash);
  try {
    // The issuer has made the field's value at random. This storage belongs to one origin, with its port.
    if (!localStorage.getItem(STORED)) localStorage.setItem(STORED, field.value);
    field.value = localStorage.getItem(STORED);
  } catch {
    // The browser keeps nothing for this site: each application asks for the password.
  }
})();
