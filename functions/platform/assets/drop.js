/* Lets files be dropped onto a row of the checklist, as if they had been chosen with its button. upload.js loads it. */

let marked;
const mark = (row) => {
  marked?.classList.remove("is-target");
  marked = row;
  marked?.classList.add("is-target");
};

const follow = (event) => {
  if (!event.dataTransfer.types.includes("Files")) return;
  // Beside a row, the browser would open the file in place of the page.
  event.preventDefault();
  const row = event.target.closest?.(".need");
  const input = row?.querySelector(`[id="${row.id}-file"][multiple]:enabled:not(.is-stale, .is-stale *)`);
  event.dataTransfer.dropEffect = input ? "copy" : "none";
  mark(input && event.type === "dragover" ? row : undefined);
  if (!input || event.type !== "drop") return;

  input.closest("details")?.setAttribute("open", "");
  input.files = event.dataTransfer.files;
  input.dispatchEvent(new Event("change", { bubbles: true }));
  input.dispatchEvent(new Event("input", { bubbles: true }));
};

addEventListener("dragover", follow);
addEventListener("drop", follow);
addEventListener("dragleave", () => mark(undefined));

const showHint = () => document.querySelector("[data-drop-hint]")?.removeAttribute("hidden");
showHint();
addEventListener("contentchange", showHint);
