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

document.querySelectorAll("form[data-passkey]").forEach((form) => {
  const { proof, made } = form.elements;
  form.addEventListener("submit", async (event) => {
    const { submitter } = event;
    const chosenValues = [submitter, ...form.querySelectorAll("input:checked")].map((control) => control?.value);
    const needsPasskey = form.dataset.passkey === "" || chosenValues.includes(form.dataset.passkey);
    if (!needsPasskey || form.dataset.ready === "yes") return;
    event.preventDefault();
    try {
      if (proof && proof.value === "") proof.value = serializeCredential(await getAssertion(proof.dataset));
      if (made) made.value = serializeCredential(await createCredential(made.dataset));
      form.dataset.ready = "yes";
      form.requestSubmit(submitter);
    } catch {
      form.querySelector("[data-failed]").textContent = form.dataset.failed;
    }
  });
});
