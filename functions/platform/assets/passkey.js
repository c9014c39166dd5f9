/* Asks for somebody's passkey before a form that needs one is sent: no page can do that by itself. */
const bytesOf = (text) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (one) => one.charCodeAt(0));
const textOf = (buffer) =>
  btoa(String.fromCharCode(...new Uint8Array(buffer)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
const parts = [
  "clientDataJSON",
  "authenticatorData",
  "signature",
  "attestationObject",
  "userHandle",
];
const written = ({ id, type, response }) =>
  JSON.stringify({
    id,
    rawId: id,
    type,
    clientExtensionResults: {},
    response: Object.fromEntries(
      parts.filter((part) => response[part]).map((part) => [part, textOf(response[part])]),
    ),
  });

const named = (ids) =>
  ids
    .split(" ")
    .filter(Boolean)
    .map((id) => ({ type: "public-key", id: bytesOf(id) }));

const proofOf = ({ challenge, allow }) =>
  navigator.credentials.get({
    publicKey: {
      challenge: new TextEncoder().encode(challenge),
      allowCredentials: named(allow),
      // Where the passkey alone says who it is, it must have recognised its owner.
      userVerification: allow === "" ? "required" : "preferred",
    },
  });

const newOne = ({ challenge, site, person, address, exclude }) =>
  navigator.credentials.create({
    publicKey: {
      challenge: new TextEncoder().encode(challenge),
      rp: { name: site },
      user: { id: new TextEncoder().encode(person), name: address, displayName: address },
      pubKeyCredParams: [-7, -257, -8].map((alg) => ({ type: "public-key", alg })),
      excludeCredentials: named(exclude),
      authenticatorSelection: { residentKey: "preferred", userVerification: "preferred" },
    },
  });

document.querySelectorAll("form[data-passkey]").forEach((form) => {
  const { proof, made } = form.elements;
  form.addEventListener("submit", async (event) => {
    const { submitter } = event;
    const chosen = [submitter, ...form.querySelectorAll("input:checked")].map((one) => one?.value);
    const needed = form.dataset.passkey === "" || chosen.includes(form.dataset.passkey);
    if (!needed || form.dataset.ready === "yes") return;
    event.preventDefault();
    try {
      if (proof && proof.value === "") proof.value = written(await proofOf(proof.dataset));
      if (made) made.value = written(await newOne(made.dataset));
      form.dataset.ready = "yes";
      form.requestSubmit(submitter);
    } catch {
      form.querySelector("[data-failed]").textContent = form.dataset.failed;
    }
  });
});
