/*
 * For a page that shows a secret. A browser may keep a page in memory although it was sent with `no-store`, and Back
 * would show it to the next user of a shared computer.
 */
addEventListener("pagehide", () => {
  document.querySelector("main").replaceChildren();
});
addEventListener("pageshow", ({ persisted }) => {
  if (persisted) location.reload();
});
