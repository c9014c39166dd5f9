/*
 * Checks a file against an issued decision without uploading it: the browser computes its SHA-256
 * and loads the result page for that hash. Without this script, outside a secure context or after
 * a failure, the form uploads the file.
 */
document.querySelectorAll("form[data-compare]").forEach((form) => {
  if (!globalThis.crypto?.subtle) return;
  const input = form.querySelector("input[type=file]");
  const button = form.querySelector("button");
  const statusLine = document.createElement("p");
  statusLine.setAttribute("role", "status");
  form.append(statusLine);

  const sha256Hex = async (bytes) =>
    [...new Uint8Array(await crypto.subtle.digest("SHA-256", bytes))]
      .map((byte) => byte.toString(16).padStart(2, "0"))
      .join("");

  let hasFailed = false;
  form.addEventListener("submit", async (event) => {
    const file = input.files[0];
    if (!file || hasFailed) return;
    event.preventDefault();
    button.disabled = true;
    statusLine.textContent = form.dataset.comparing;
    try {
      const bytes = await file.arrayBuffer();
      const query = new URLSearchParams({ file: await sha256Hex(bytes) });
      // An incremental PDF update appends to the file, so the issued bytes remain its prefix.
      const size = Number(form.dataset.size);
      if (size > 0 && file.size > size) query.set("start", await sha256Hex(bytes.slice(0, size)));
      location.assign(`${form.action}?${query}`);
    } catch {
      hasFailed = true;
      statusLine.textContent = form.dataset.failed;
      button.disabled = false;
      input.focus();
    }
  });

  form.addEventListener("dragover", (event) => event.preventDefault());
  form.addEventListener("drop", (event) => {
    event.preventDefault();
    if (event.dataTransfer.files.length === 0) return;
    input.files = event.dataTransfer.files;
    button.click();
  });
});
