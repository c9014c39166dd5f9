/* Runs the WebAuthn ceremony before submitting a form that needs a passkey. */
const fromBase64Url = (text) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (char) => char.charCodeAt(0));
const toBase64Url = (buffer) =>
  btoa(String.fromCharCode(...new Uint8Array(buffer)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
const responseFields = ["clientDataJSON", "authenticatorData", "signature", "attestationObject", "userHandle"];
const serializeCredential = ({ id, type, response }) =>
  JSON.stringify({
    id,
    rawId: id,
    type,
    clientExtensionResults: {},
    response: Object.fromEntries(
      responseFields.filter((field) => response[field]).map((field) => [field, toBase64Url(response[field])]),
    ),
  });

const toDescriptors = (ids) =>
  ids
    .split(" ")
    .filter(Boolean)
    .map((id) => ({ type: "public-key", id: fromBase64Url(id) }));

const getAssertion = ({ challenge, allow }) =>
  navigator.credentials.get({
    publicKey: {
      challenge: new TextEncoder().encode(challenge),
      allowCredentials: toDescriptors(allow),
      // Without an allow list the passkey is the only factor, so it must verify the user.
      userVerification: allow === "" ? "required" : "preferred",
    },
  });

const createCredential = ({ challenge, site, person, address, exclude }) =>
  navigator.credentials.create({
    publicKey: {
      challenge: new TextEncoder().encode(challenge),
      rp: { name: site },
      user: { id: new TextEncoder().encode(person), name: address, displayName: address },
      pubKeyCredParams: [-7, -257, -8].map((alg) => ({ type: "public-key", alg })),
      excludeCredentials: toDescriptors(exclude),
      authenticatorSelection: { residentKey: "preferred", userVerification: "preferred" },
    },
  });

/** Android's WebView says `wv`, and an iPhone's lacks `Safari/`. An app's browser may offer passkeys and refuse each. */
const isInsideApp = /; wv\)|Zalo|FBAN|FBAV|(iPhone|iPad)(?!.*Safari\/)/.test(navigator.userAgent);

/** The page's address, with a button that copies it for another browser. */
const createLinkCopier = ({ linkLabel, copy, copied }) => {
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
  const link = create("input", { readOnly: true, value: location.href.split("#")[0] });
  const button = create("button", { type: "button", className: "button secondary", textContent: copy });
  const row = create("p", { className: "acts" });
  link.setAttribute("aria-label", linkLabel);
  button.addEventListener("click", () => {
    link.select();
    // Apps seldom grant `navigator.clipboard`. If this fails too, the address stays selected.
    // oxlint-disable-next-line typescript/no-deprecated
    if (document.execCommand("copy")) button.textContent = copied;
  });
  row.append(link, button);
  return row;
};

document.querySelectorAll("form[data-passkey]").forEach((form) => {
  const { proof, made } = form.elements;
  const message = form.querySelector("[data-failed]");
  const linkCopier = createLinkCopier(form.dataset);
  const suggestOtherBrowser = () => {
    message.textContent = form.dataset.otherBrowser;
    message.after(linkCopier);
  };
  const hasPasskeys = Boolean(globalThis.PublicKeyCredential);
  if (!hasPasskeys) suggestOtherBrowser();

  // Safari before 16 has no `requestSubmit`, and before 15.4 no `event.submitter`. Enter also clicks.
  let submitter;
  form.addEventListener(
    "click",
    ({ target }) => (submitter = target.closest("button:not([type=button])") ?? submitter),
  );
  form.addEventListener("submit", async (event) => {
    const chosenValues = [submitter, ...form.querySelectorAll("input:checked")].map((control) => control?.value);
    const needsPasskey = form.dataset.passkey === "" || chosenValues.includes(form.dataset.passkey);
    if (!needsPasskey || form.dataset.ready === "yes") return;
    event.preventDefault();
    try {
      if (proof && proof.value === "") proof.value = serializeCredential(await getAssertion(proof.dataset));
      if (made) made.value = serializeCredential(await createCredential(made.dataset));
      form.dataset.ready = "yes";
      submitter.click();
    } catch (error) {
      // These two mean that the person cancelled or offered the wrong device, so another try can work.
      const canRetry = hasPasskeys && !isInsideApp && ["NotAllowedError", "InvalidStateError"].includes(error.name);
      if (canRetry) message.textContent = form.dataset.failed;
      else suggestOtherBrowser();
    }
  });
});
