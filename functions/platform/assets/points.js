/* Keeps the total of a form's points current, and shows a reason's field as soon as the points require one. */
(() => {
  const inputs = [...document.querySelectorAll("input[data-most]")];
  if (inputs.length === 0) return;
  const [{ form }] = inputs;

  /** Returns nothing for an empty field, a fraction other than a half, or more than the criterion's maximum. */
  const readPoints = ({ value, dataset }) => {
    const numeral = /^(\d+(?:[.,][05]0?)?)\s*(?:điểm)?$/i.exec(value.normalize().trim())?.[1];
    const points = Number(numeral?.replace(",", "."));
    return points <= Number(dataset.most) ? points : undefined;
  };

  const showTotal = () => {
    const given = inputs.map(readPoints).filter((points) => points !== undefined);
    const total = given.reduce((sum, points) => sum + points, 0);
    const progress = form.querySelector("[data-progress]");
    // A partial sum would mislead where nothing says how many criteria it covers.
    const isMeaningful = progress || given.length === inputs.length;
    form.querySelector("output").value = isMeaningful ? total.toLocaleString(document.documentElement.lang) : "–";
    if (!progress) return;
    progress.textContent = progress.dataset.progress.replace("#", given.length);
    form.querySelector(".meter rect").setAttribute("width", total);
  };

  const showReason = (input) => {
    const reason = form.elements[input.name.replace("points-", "reason-")];
    const isRequired = input.dataset.needsReason.split(" ").includes(String(readPoints(input)));
    const isShown = isRequired || reason.value !== "" || reason.matches(":focus, [aria-invalid]");
    const fold = reason.closest("details");
    if (fold) fold.open = isShown;
    else reason.closest("tr").hidden = !isShown;
  };

  const update = (changed) => {
    for (const input of changed) {
      input.classList.toggle("is-refused", input.value.trim() !== "" && readPoints(input) === undefined);
      if ("needsReason" in input.dataset) showReason(input);
    }
    showTotal();
  };

  for (const input of inputs) input.addEventListener("input", () => update([input]));
  form.addEventListener("draftdiscarded", () => update(inputs));
  // draft.js has restored what was typed by the first event, and the browser by the second.
  for (const name of ["DOMContentLoaded", "pageshow"]) addEventListener(name, () => update(inputs));
})();
